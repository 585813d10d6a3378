//! Multilingual word lists for VM and host states.
//!
//! Words are compared in lowercase, without accents, punctuation and spaces
//! (`column_header::compact`).

use crate::headers::vocabulary::{MAINTENANCE, is_one_of};

/// The meaning of a state word for a host or a VM.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum MachineState {
    /// Running.
    On,
    /// Starting, stopping or migrating. A VM in this state still occupies its memory.
    Transitioning,
    Paused,
    /// A host that accepts no VMs.
    Maintenance,
    Off,
    /// Disconnected or not responding.
    Unreachable,
    /// Out of order.
    Broken,
    /// Not yet installed, or already disposed of.
    Absent,
}

const STATES: &[(MachineState, &str)] = &[
    (
        MachineState::On,
        "running runn on poweredon pwrdon vmrunning up started online responding disponible disponibile \
         disponivel verfugbar beschikbaar erreichbar joignable \
         active inservice connected available ok enabled normal live alive ready healthy \
         operational enservice enservicio connecte conectado conectada connesso needsattention \
         acropolisnormal reservedforhafailover reservingforhafailover hafailovertarget hahealingsource \
         hahealingtarget \
         hyperconverged verbonden operationnel operationnelle enlinea inlinea eingeschaltet ein wirdausgefuhrt \
         lauft laufend gestartet aktiv verbunden \
         bereit encoursdexecution soustension allume allumee demarre demarree actif enligne \
         enejecucion encendido encendida activo activa iniciado iniciada enmarcha inesecuzione \
         acceso accesa attivo attiva avviato avviata emexecucao ligado ligada ativo ativa \
         inbetrieb vprovozu idrift idrifta acik kaytossa uzemben inserviciu 接続済み operativo \
         operativa funcionando infunzione emfuncionamento inbedrijf dziala aktywny aktywna \
         ingeschakeld zapnuto spusteno pa an actief wordtuitgevoerd uruchomiona uruchomiony \
         wlaczona wlaczony работает включен включена включено запущена запущен выполняется 运行中 运行 \
         正在运行 已启动 开机 开启 实行中 実行中 稼働中 起動 オン",
    ),
    (
        MachineState::Transitioning,
        "starting stopping saving savingstate fastsaving pausing resuming restoring restoringstate \
         reset idle blocked inshutdown migrating migratingto migratingfrom undermigration \
         poweringup poweringdown poweringon poweringoff waitforlaunch rebooting reboot hardreboot \
         rebootinprogress rescue rescued resize resized verifyresize revertresize password \
         shuttingdown pending provisioning installing installingos initializing pendingapproval \
         newnode rebalancing deallocating",
    ),
    (
        MachineState::Paused,
        "paused pmsuspended pause angehalten pausiert enpause enpausa pausado pausada inpausa \
         gepauzeerd wstrzymana приостановлена приостановлен 已暂停 暂停 一時停止",
    ),
    (
        MachineState::Maintenance,
        "maintenance inmaintenance maintenancemode inmaintenancemode enteringmaintenancemode \
         enteredmaintenancemode preparingformaintenance prepareformaintenance errorinmaintenance \
         drained draining joining disabled evacuated evacuating standby toberemoved oktoberemoved \
         storageonly storagenode witness witnessnode witnesshost arbiter degraded cordoned \
         schedulingdisabled readyschedulingdisabled wartung inwartung wartungsmodus imwartungsmodus \
         wirdgewartet gewartet drain evakuiert evacue evacuado evacuato geevacueerd gesperrt \
         enmaintenance modemaintenance enmantenimiento modomantenimiento konserwacja wkonserwacji \
         serwis coldspare unmanaged quarantined quarantine inmanutenzione emmanutencao inonderhoud \
         manutenzione manutencao mantenimiento onderhoud обслуживание 维护 维护模式 メンテナンス",
    ),
    (
        MachineState::Broken,
        "defekt defect broken kaputt ausserbetrieb horsservice outoforder outofservice \
         fueradeservicio fuoriservizio foradeservico buitengebruik enpanne guasto averiado avariado \
         inreparatur reparatur repair awaria uszkodzony defective faulty rma ausgefallen gestort \
         enfallo avariato storing",
    ),
    (
        MachineState::Off,
        "off poff poweredoff pwrdoff poweroff stopped saved fastsaved suspended down shutoff \
         shutdown crashed offline halted terminated deallocated stoppeddeallocated vmdeallocated \
         vmstopped turnedoff switchedoff notpoweredon savedstate hibernate hibernated \
         gespeicherterzustand stored shelved shelvedoffloaded destroyed expunging deleted softdeleted \
         inactive notrunning undefined decommissioning ausgeschaltet aus gestoppt gespeichert heruntergefahren \
         abgeschaltet ausgeschalten abgeschalten stillgelegt archiviert archived retired decommissioned \
         wycofany wycofana arret alarret enarret stoppe stoppee fermata stoppata \
         nieaktywny nieaktywna unde susp stop suspendu suspendue suspendida suspendido sospeso sospesa beendet \
         inaktiv angehaltensuspend arrete arretee horstension eteint \
         eteinte desactive desactivee enregistre inactif apagado apagada detenido detenida \
         desactivado desactivada parado parada inactivo spento spenta arrestato arrestata \
         disattivato disattivata fermo inattivo desligado desligada uit uitgeschakeld gestopt \
         vypnuto vypnuty avstangd av wylaczona wylaczony zatrzymana zatrzymany выключен выключена \
         выключено остановлена остановлен 关机 已关机 已停止 停止 关闭 已关闭 停止中 オフ",
    ),
    (
        MachineState::Unreachable,
        "hafailoversource isolated networkisolated partitioned networkpartitioned agentunreachable \
         initializationerror disconnected hostfailed hypervisordown unavailable notresponding \
         nonresponsive nonoperational unreachable unknown dead failed lost notready \
         notreadyschedulingdisabled installfailed alert connecting kdumping unassigned error \
         removed gone fence getrennt nichterreichbar deconnecte desconectado disconnesso отключен \
         断开连接 切断 nerepondpas neresponde noresponde nonrisponde reagiertnicht antwortetnicht \
         noresponse keineantwort pasdereponse sinrespuesta nessunarisposta semresposta geenantwoord \
         indisponible indisponibile indisponivel onbeschikbaar deconnectee desconectada disconnessa \
         caido caida caduto abgesturzt tot \
         reageertniet timeout timedout horsligne fueradelinea fuoridalinea noninlinea nietbereikbaar \
         injoignable inalcanzable irraggiungibile",
    ),
    (
        MachineState::Absent,
        "planned staged inventory geplant geplante bestellt ordered onorder planifie prevu planificado \
         previsto \
         gepland planowany scrapped verschrottet sold verkauft disposed ausgemustert ersatzgerat \
         ersatzserver imlager instock enstock spareserver sparehost",
    ),
];

/// Words that negate the following word.
pub(crate) const NEGATIONS: &str = "not no nicht kein keine non pas nie niet nao";

/// Words whose negation means unreachable rather than off. A VM that is “not available” may still
/// be running.
const HEALTH_WORDS: &str = "\
    responding available ready healthy normal connected operational verbunden bereit verfugbar erreichbar \
    connecte operationnel joignable disponible conectado conectada connesso disponibile disponivel verbonden \
    beschikbaar";

/// The state that a negated word means, such as “not active” or “nicht gestartet”.
pub(crate) fn negated_state(word: &str) -> Option<MachineState> {
    let mut stems = NEGATIONS.split(' ').filter_map(|negation| word.strip_prefix(negation));
    // The minimum length keeps “noon” from being read as “no” and “on”.
    let stem = stems.find(|rest| rest.len() > 2 && exact_state(rest) == Some(MachineState::On))?;
    Some(if is_one_of(stem, HEALTH_WORDS) { MachineState::Unreachable } else { MachineState::Off })
}

/// Looks up a word in `STATES`.
pub(crate) fn exact_state(word: &str) -> Option<MachineState> {
    let mut states = STATES.iter();
    let matched = states.find(|(_, words)| is_one_of(word, words));
    matched.map(|(state, _)| *state)
}

/// The state that a word means, allowing for vendor affixes, negation and compounds of
/// “maintenance”.
pub(crate) fn state_of(word: &str) -> Option<MachineState> {
    // Hyper-V appends “Critical” if the storage has a problem, which does not change the power
    // state.
    let word = word.strip_suffix("critical").unwrap_or(word);
    // Azure writes “PowerState/running”.
    let word = word.strip_prefix("powerstate").unwrap_or(word);
    exact_state(word).or_else(|| negated_state(word)).or_else(|| {
        let prefix = MAINTENANCE.split(' ').find_map(|stem| word.split_once(stem));
        let prefix = prefix?.0.trim_end_matches("in");
        Some(if is_one_of(prefix, NEGATIONS) {
            MachineState::On
        } else {
            MachineState::Maintenance
        })
    })
}

#[cfg(test)]
mod tests {
    use super::{MachineState, STATES, state_of};
    use crate::headers::column_header::compact;

    #[test]
    fn state_words_are_normalized_and_unique() {
        let mut seen = std::collections::BTreeSet::new();
        for word in STATES.iter().flat_map(|(_, words)| words.split_whitespace()) {
            assert_eq!(compact(word), word);
            assert!(seen.insert(word), "{word}");
        }
    }

    #[test]
    fn negation_inverts_the_state() {
        for (word, expected) in [
            ("nichtgestartet", Some(MachineState::Off)),
            ("notactive", Some(MachineState::Off)),
            ("nonattivo", Some(MachineState::Off)),
            ("notavailable", Some(MachineState::Unreachable)),
            ("nichtverfugbar", Some(MachineState::Unreachable)),
            ("notinmaintenance", Some(MachineState::On)),
            ("noon", None),
        ] {
            assert_eq!(state_of(word), expected, "{word}");
        }
    }
}
