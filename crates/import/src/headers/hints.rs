//! Judges headers that have no meaning in the vocabulary, by single words in them.
//!
//! Most hints decide whether leaving a column unread needs a confirmation, so that a word that is missing causes
//! a needless question, and no wrong result. Only the words for devices must be present to have an effect.

use crate::headers::column_header::{ColumnHeader, folded, is_unit};
use crate::headers::header_row::HeaderRow;
use crate::headers::vocabulary::{has_part, is_one_of};

/// Some words, and some stems that may be part of a longer word.
pub(crate) struct Topic {
    words: &'static str,
    stems: &'static str,
}

/// Values that identify a single machine.
pub(crate) const IDENTIFIER: Topic = Topic {
    words: "id ids ip ipv4 mac sn tag ci guid uuid vmid ctid moref cmdb",
    stems: "serial serien asset inventar inventory identif kennung ipaddr ipadres 编号",
};

/// Money.
pub(crate) const PRICE: Topic = Topic {
    words: "eur usd chf gbp pln sek czk brl euro fee fees rate prix pris cena ceny cout couts custo coste costo \
            cost costs preco valor fiyat",
    stems: "price pricing preis precio prezz prijs kosten koszt kostnad tarif budget charge betrag importe \
            importo montant subtotal цена стоимост 价格 单价 费用 価格 単価 料金 € $ £ ¥",
};

/// Other whole numbers that describe a machine.
const ATTRIBUTE: Topic = Topic {
    words: "pos position row line index os ver rev build release gen tier sla rpo rto prio rank wave welle \
            phase order level class stufe age day days tage jours dias giorni dagen week weeks kw month months \
            monat monate year years jahr annee ano anno jaar rok год date datum data fecha дата eol hours \
            minutes seconds delay nic nics port ports vlan vlans subnet lun luns iops rack slot slots u he ru \
            floor bay gpu gpus cpu cpus vcpu vcpus core cores socket sockets numa disk disks drives ram memory \
            ticket phone tel ext note notes nota notas watt watts shares weight score",
    stems: "version versao priorit priorid priorytet приоритет critical kritikal generation baujahr uptime \
            retention snapshot backup warranty garantie reihenfolge sequence comment remark bemerkung kommentar \
            telefon costcent kostenstelle 优先级 優先度 日期 版本 备注 備考",
};

/// A number of machines.
const QUANTITY: Topic = Topic {
    words: "qty vms servers machines nodes copies",
    stems: "quantit instances replicas anzahl stuck cantidad antal",
};

/// Headers of row numbers.
const ROW_NUMBER: Topic =
    Topic { words: "no nr n nº num number numero item lp lfd sl", stems: "# № 序号 番号" };

/// Memory that is not the size of a machine.
const OTHER_MEMORY: Topic = Topic {
    words: "use used free frei libre peak avg mean max min type slots host gpu hot ratio left",
    stems: "usage util auslast avail verfug average demand activ consum speed dimm module video graphic cache \
            swap balloon limit share reserv overhead %",
};

/// Graphics cards and other accelerators.
pub(crate) const GPU: Topic =
    Topic { words: "", stems: "gpu grafikkart graphics graphique accelerator" };

/// Other devices of a host that a VM can use. “PCI” alone is also a standard for payment data.
const DEVICE: Topic = Topic {
    words: "dda fpga fpgas pcie",
    stems: "passthrough pass-through durchgereich hostpci pcidev pcicard dongle sriov sr-iov usbdev",
};

/// Operating systems and their updates, which hosts and VMs can share by chance.
pub(crate) const SYSTEM: Topic =
    Topic { words: "os version", stems: "operating betriebssystem patch" };

/// Equipment that runs no VMs.
pub(crate) const EQUIPMENT: Topic = Topic {
    words: "nas san ups pc",
    stems: "switch router printer drucker laptop notebook phone tablet workstation",
};

impl Topic {
    /// Whether a header or a caption has one of the words or stems.
    pub(crate) fn is_in(&self, text: &str) -> bool {
        let text = folded(text);
        has_part(&text, self.stems) || words(&text).any(|word| is_one_of(word, self.words))
    }
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty())
}

impl ColumnHeader {
    /// Whether the header names a number of machines, as “Qty in DR” does.
    pub(crate) fn suggests_count(&self) -> bool {
        let is_count =
            words(&folded(&self.raw)).any(|word| word == "count") && !ATTRIBUTE.is_in(&self.raw);
        (is_count || QUANTITY.is_in(&self.raw)) && !self.counts_parts() && !PRICE.is_in(&self.raw)
    }

    /// Whether the header names parts of a machine, as “Anzahl NICs” does.
    fn counts_parts(&self) -> bool {
        const PARTS: &str =
            "nic nics port ports cpu cpus vcpu vcpus core cores disk disks gpu gpus";
        words(&folded(&self.raw)).any(|word| is_one_of(word, PARTS))
    }

    /// Whether the header leaves open that its whole numbers are counts.
    pub(crate) fn allows_count(&self) -> bool {
        let is_other = [IDENTIFIER, PRICE, ATTRIBUTE].iter().any(|topic| topic.is_in(&self.raw));
        // An ordinary word may end in the letters of a unit.
        let has_unit = !self.unit.is_empty() && !self.raw.chars().skip(1).all(char::is_lowercase);
        !has_unit && !self.raw.contains('%') && (!is_other || self.suggests_count())
    }

    /// Whether the header names a device other than a GPU.
    pub(crate) fn names_device(&self) -> bool {
        DEVICE.is_in(&self.raw) || self.has_part(DEVICE.stems)
    }

    /// Whether the header is usual above row numbers.
    pub(crate) fn suggests_row_numbers(&self) -> bool {
        self.raw.is_empty() || ROW_NUMBER.is_in(&self.raw)
    }

    /// Whether the header may name the memory of a machine, as “RAM after upgrade” does.
    pub(crate) fn suggests_memory(&self) -> bool {
        let is_memory = |word| ColumnHeader::new(word).matches("memory");
        (self.matches("memory") || words(&self.raw).any(is_memory))
            && !OTHER_MEMORY.is_in(&self.raw)
            && !PRICE.is_in(&self.raw)
    }

    /// Whether the header may name the vCPUs of a machine.
    pub(crate) fn suggests_vcpus(&self) -> bool {
        (self.matches("vcpu") || self.has_part("vcpu")) && !PRICE.is_in(&self.raw)
    }
}

impl HeaderRow {
    /// The columns that may have the memory or the vCPUs of machines.
    pub(crate) fn size_columns(&self) -> Vec<usize> {
        const MEMORY: &str = "vm memory, host memory, memory per vm, memory per server, host memory per, maximum memory";
        // Beside CPUs, a bare unit such as “GB” is likely the memory.
        let has_cpus = self.find_phrase("cpu, core").is_some();
        self.indexes_where(|header| {
            header.suggests_memory()
                || header.suggests_vcpus()
                || header.matches(MEMORY)
                || has_cpus && is_unit(&header.raw)
        })
    }
}

/// Whether a line has a number of vCPUs and an amount of memory, and is no total.
pub(crate) fn gives_vm_size(line: &str) -> bool {
    let text = folded(line);
    let follows_number = |word: &str| {
        let mut starts = text.match_indices(word).map(|(start, _)| text[..start].trim_end());
        starts.any(|before| before.ends_with(|c: char| c.is_ascii_digit()))
    };
    follows_number("vcpu")
        && ["gb", "gib", "go", "mb"].into_iter().any(follows_number)
        && !text.contains("total")
}
