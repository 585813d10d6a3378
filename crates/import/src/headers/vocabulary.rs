//! The multilingual vocabulary of column headers.

/// Whether `word` is one of the space-separated `words`.
pub(crate) fn is_one_of(word: &str, words: &str) -> bool {
    // Each cell is looked up in many word lists and is in few, so searching is faster than splitting.
    !word.is_empty()
        && contains(words, word)
        && words.split_ascii_whitespace().any(|candidate| candidate == word)
}

/// Whether `text` contains one of the space-separated `parts`.
pub(crate) fn has_part(text: &str, parts: &str) -> bool {
    let mut parts = parts.split_ascii_whitespace();
    parts.any(|part| contains(text, part))
}

/// Equivalent to `str::contains`, but faster for short texts. For those, the standard method
/// compares the whole needle at every offset, which costs a fifth of the time to import a small
/// table.
#[inline]
pub(crate) fn contains(text: &str, part: &str) -> bool {
    const MAX_SCAN_LEN: usize = 48;
    let (bytes, needle) = (text.as_bytes(), part.as_bytes());
    if needle.is_empty() || bytes.len() > needle.len() + MAX_SCAN_LEN {
        return text.contains(part);
    }
    let mut windows = bytes.windows(needle.len());
    windows.any(|window| {
        window.first() == needle.first() && window.last() == needle.last() && window == needle
    })
}

/// The vocabulary, as entries of the form `canonical words: spelling spelling …;`.
///
/// The canonical words are those used in `columns`. Spellings are lowercase, without accents and
/// spaces. The entry without a canonical word lists filler words, which are ignored. `total`
/// becomes a flag of the header, and is no word of a phrase.
pub(crate) const WORDS: &str = "
    unit: unit units einheit einheiten unite unites unidad unita eenheid jednostka;
    : be/ ht size capacity physical usable physische physischer installed installiert
        installierter installee instalada instalado installata zainstalowana geinstalleerd each
        jeweils amount of the is for de la le du des del der die das di do da von den l
        taille grosse tamano dimensione объем размер 大小 容量;
    total: total totals totaal totale totaler totales totali totais totaux totalt gesamt gesamter gesamte
        insgesamt sum summe somme suma overall combined aggregate razem lacznie celkem toplam σ общий
        общая всего итого 总 总计 合计 合計 総;
    memory: systemram systemmemory memory ram mem vram vmem memorysize speicher arbeitsspeicher hauptspeicher memoire
        memoirevive memoirephysique memoriafisica memoria geheugen werkgeheugen pamiec память памяти озу minne pamet
        hukommelse muisti bellek 内存 記憶體 メモリ メモリー 메모리;
    disk: disk disks diskspace space storage hdd vhd vdisk virtualdisk virtualdisks harddisk
        harddisks spaziodisco espaciodisco espacodisco espacoemdisco harddrive harddrives
        festplatte festplatten speicherplatz plattenplatz disque disques disquedur stockage
        disco discos discoduro dischi almacenamiento armazenamento archiviazione schijf schijven
        schijfruimte opslag dysk dyski диск диски дисков 磁盘 硬盘 ディスク;
    cpu: ncpu ncpus cpu cpus processor processors proc procs prozessor prozessoren processoren processeur processeurs
        procesador procesadores processore processori processador processadores procesor
        procesory процессор процессоры процессоров цп 处理器 プロセッサ;
    vcpu: nvcpu nvcpus cpuvirtuelles cpuvirtuels cpusvirtuelles cpusvirtuels coeursvirtuels nucleosvirtuales
        cpuvirtuais cpusvirtuais processadoresvirtuais processorivirtuali vcpu vcpus virtualcpu virtualcpus virtualprocessor virtualprocessors virtualcore
        virtualcores vcore vcores vproc vprocs virtuellecpus virtuelleprozessoren
        processeursvirtuels procesadoresvirtuales cpuvirtuales cpusvirtuales cpuvirtuali
        virtuelecpus 虚拟cpu 仮想cpu;
    core: core cores cpucore cpucores pcpu pcpus pcpucore pcpucores physicalcpucore
        physicalcpucores physicalcore physicalcores pcore pcores kern kerne kernen cpukerne
        prozessorkerne coeurphysique coeursphysiques nucleosfisicos nucleofisico nucleifisici corefisici
        fysiekekernen coeur coeurs nucleo nucleos nuclei rdzen rdzenie rdzeni karnor jadra
        kerner kjerner cekirdek ядро ядра ядер 核 核心 内核 コア;
    thread: thread threads cputhread cputhreads hardwarethread hardwarethreads logicalcpu
        logicalcpus logicalprocessor logicalprocessors logicalcore logicalcores lcpu lcpus
        hyperthreads logischeprozessoren processeurslogiques 逻辑处理器 論理プロセッサ;
    socket: cpuphysiques processeursphysiques cpusfisicas procesadoresfisicos processorifisici
        processadoresfisicos virtualsocket virtualsockets socketvirtuel socketsvirtuels socket sockets vsocket vsockets cpusocket cpusockets physicalcpu physicalcpus
        physicalprocessor physicalprocessors sockel;
    per: / per pro je par por;
    clock: clock clockspeed speed frequency frequenz takt taktfrequenz frequence frecuencia
        frequenza частота 频率;
    host: hyperviseur hipervisor hipervisore ipervisore hvhost hvnode hypervhost proxmoxhost proxmoxnode pvehost pvenode ahvhost virtualhost pnode primarynode kvmhost xenhost virtualisierungshost hypervisorhost host node hypervisor esx esxi
        esxhost esxihost vmhost hostsystem computenode physicalhost physicalserver
        physischerserver serveurphysique servidorfisico serverfisico parenthost fysiekeserver
        serwerfizyczny hosta vard hostitel hospedeiro blade virtualizationhost knoten wirt hote
        noeud nodo anfitrion хост узел 主机 物理机 宿主机 ホスト;
    host count: hosts nodes hypervisors hyperviseurs hipervisores;
    server: server machine macchina maquina computer serwer rechner serveur servidor сервер 服务器
        サーバー サーバ;
    vm: vm virtualmachine virtualserver guest guestvm gast gaste vmguest instance virtuellemaschine
        machinevirtuelle maquinavirtual macchinavirtuale virtuelemachine virtuellmaskin virtuelmaskine maszynawirtualna
        maszynywirtualnej maszyna maszyny виртуальнаямашина вм 虚拟机 虛擬機器 仮想マシン;
    vm count: vms virtualmachines guests instances instanzen instancias istanze desktops;
    name: name titel fqdn label namelabel displayname bezeichnung nom nombre nombredela nombredel nome
        naam nazwa namn nazev navn имя название 名称 名 名前;
    count: anz stk stuck menge pcs pieces copies kopien replicas szt sztuk ks howmany count
        number numberof noof num quantity quantite qty nr anzahl nombrede cantidad aantal antal numero nde nº nºde
        nb nbde nbre nbrede nrof quantidade quantita liczba ilosc количество число 数量 数
        qte stuckzahl qtd qtde pocet колво 台数;
    used: used usage inuse enuso inuso emuso consumed demand belegt belegter verwendet
        verwendeter genutzt genutzter utilise utilisee usada usado utilizada utilizzata gebruikt
        uzywana используемая используется 已用 使用中;
    configured: configured defined provisioned konfiguriert konfigurierter bereitgestellt configuree
        configurada configurata;
    assigned: affectee affecte allocation zuweisung zuteilung attribution asignacion assegnazione allocazione
        alocacao toewijzing assigned allocated granted zugewiesen zugewiesener zugeteilt zugeteilter allouee
        attribuee asignada assegnata allocata toegewezen przydzielona выделенная назначенная 分配;
    reserved: reserved reservation reserve reserviert reservierter reservierung reservee
        reservada riservata;
    overhead: overhead;
    vote: vote votes quorumvote quorumvotes stimme stimmen voix votos voti;
    startup: startup start demarrage audemarrage;
    minimum: minimum min minimaler;
    maximum: maximum max maximaler;
    dynamic: dynamic dynamisch dynamischer dynamique dinamica;
    state: betriebsstatus runstate tilstand durum tila allapot state stat status statut toestand zustand betriebszustand
        etat estado stato stan stav situacao situacion situazione состояние статус 状态 状態;
    power: power energie energiezustand alimentation alimentazione alimentacion zasilanie 电源 電源;
    running: running poweredon lauft enmarche inesecuzione on/off an/aus ein/aus marche/arret
        acceso/spento;
    maintenance: modemaintenance modedemaintenance enmaintenance inwartung imwartungsmodus wartungs modomantenimiento
        mododemantenimiento enmantenimiento modomanutenzione modalitamanutenzione modalitadimanutenzione
        inmanutenzione modomanutencao mododemanutencao emmanutencao onderhoudsmodus onderhouds inonderhoud
        undermaintenance underhall vedligeholdelse vedlikehold udrzba bakim huolto maintenance
        maintenancemode inmaintenance inmaintenancemode wartung wartungsmodus mantenimiento
        manutenzione manutencao onderhoud обслуживание 维护模式;
    connection: connection;
    cluster id: clusterid clusterno clusternr clusternumber clusterindex;
    cluster: memberofcluster clustermembership belongstocluster cluster pool vspherecluster computecluster hacluster failovercluster hostcluster
        grappe klaster кластер 集群 群集 クラスタ クラスター;
    parent: parent;
    datacenter: datacenter datacentre rechenzentrum centrededonnees centrodedatos цод 数据中心;
    source: visdkserver vcenter vcenterserver vcentername virtualcenter;
    priority: priority prioritat priorite prioridad priorita prioriteit priorytet приоритет 优先级;
    restart: restart neustart;
    ha: ha highavailability highlyavailable clustered hochverfugbar hochverfugbarkeit
        hautedisponibilite altadisponibilidad altadisponibilita;
    enabled ha: vsphereha inha hastatus hastate hamanaged managedbyha haactive haprotection protectedbyha harestart
        restartonfailure haschutz hageschutzt durchhageschutzt haaktiv haverwaltet hazustand ausfallsicher
        neustartbeiausfall protectionha protegeha protegeeha protegeparha protegeeparha haactif haactive etatha
        redemarrageencasdepanne proteccionha protegidoha protegidaha haprotegido haprotegida protegidoporha
        protegidaporha haactivo haactiva estadoha reinicioencasodefallo protezioneha protettoha protettaha
        haattivo haattiva statoha riavvioincasodiguasto protecaoha haativo haativa reinicioemcasodefalha
        habescherming beschermddoorha haactief herstartbijstoring;
    enabled: enabled protected aktiviert;
    apart: antiaffinity antiaffinitygroup antiaffinityclassnames antiaffinitat antiaffinitatsgruppe antiaffinite
        groupedantiaffinite antiafinidad grupodeantiafinidad antiaffinita gruppodiantiaffinita antiafinidade
        grupodeantiafinidade antiaffiniteit antiaffiniteitsgroep;
    together: affinity affinitygroup affinitat affinitatsgruppe affinite groupedaffinite afinidad grupodeafinidad
        affinita gruppodiaffinita afinidade grupodeafinidade affiniteit affiniteitsgroep;
    current: current present ist aktueller actuel actual;
    on: runtimehost executeesur executesurlhote besitzerknoten noeudproprietaire nodopropietario nodoproprietario
        ejecutadaen ejecutadoen eseguitasu executadaem placedon resideson hebergesur locatedon residenton aufhost on runson runningon ownernode lauftauf executesur ejecutaen
        eseguitosu draaitop 所在;
    faultdomain: faultdomain failuredomain vsanfaultdomain fehlerdomane;
    rack: rack schrank baie;
    site: site standort room serverroom raum serverraum;
    chassis: chassis enclosure;
    zone: zone availabilityzone;
    possible: moglichebesitzer erlaubtehosts erlaubterhost proprietairespossibles hotesautorises hoteobligatoire
        propietariosposibles hostspermitidos hostobligatorio proprietaripossibili hostconsentiti mogelijkeeigenaren
        toegestanehosts possibleowners possiblehosts allowedhosts allowedhost mustrunon mustrunonhost
        mustrunonhosts;
    preferred: bevorzugtebesitzer bevorzugterhost proprietairespreferes hoteprefere propietariospreferidos
        hostpreferido proprietaripreferiti hostpreferito voorkeurseigenaren voorkeurshost preferredowners preferredhosts preferredhost;
    bound: localstorage lokalerspeicher stockagelocal almacenamientolocal festanhostgebunden festgebunden hostgebunden anhostgebunden localdisk localdiskonly localdisksonly hostbound boundtohost boundtoitshost pinned pinnedtohost;
    type: type typ tipo kind art sorte soort rodzaj objekttyp objecttype assettype devicetype
        machinetype geratetyp;
    model: model modell modele modelo modello;
    template: template vorlage plantilla sjabloon szablon шаблон 模板 srmplaceholder;
    dirty: dirtyrate;
    protection: dasprotection vspherehaprotection vspherehaschutz protectionvsphereha proteccionvsphereha;
    copy: ft ftenabled ftrole faulttolerance faulttolerancerole;
    live: live alive online;
    metrics: metrics;
    contact: contact owner vmowner appowner applicationowner businessowner serviceowner systemowner technicalowner
        contactperson responsible responsibleperson ansprechpartner verantwortlich verantwortlicher
        besitzer eigentumer responsable proprietaire propietario proprietario eigenaar wlasciciel;
    evc: evc evcmode currentevc currentevcmode vsphereevc;
    new: new neu neuer neue neues nouveau nouvelle nuevo nueva nuovo nuova nieuw nieuwe;
    old: old alt alter alte altes ancien ancienne viejo vecchio oud oude;
    planned: planned soll geplant geplanter prevu prevue previsto prevista gepland;
";

/// Stems that occur in every word for maintenance, including compounds.
pub(crate) const MAINTENANCE: &str = "\
    maint wartung mantenim manutenz manutenc onderhoud konserwac underhall vedligehold vedlikehold \
    udrzb huolto karbantart mentenan bakim обслужив 维护 メンテナンス";
