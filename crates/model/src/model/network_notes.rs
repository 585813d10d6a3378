//! Facts about the migration network that a plan stores as coded notes. No check reads them.

use super::{CheckKind, ImportNote, Plan, PlatformId};
use crate::units::BitRate;

const INSECURE_MIGRATION: u32 = 3450;
const ASSUMED_LINK: u32 = 3451;

/// The connection limit that stands for Proxmox VE's insecure mode. Plans store this value.
pub(crate) const INSECURE_STREAM: BitRate = BitRate::from_gigabits(11);

impl ImportNote {
    /// Whether the note only qualifies a setting of the migration network.
    #[doc(hidden)]
    pub fn is_about_network(&self) -> bool {
        matches!(self.code, Some(INSECURE_MIGRATION | ASSUMED_LINK))
    }
}

impl Plan {
    /// Whether the plan has the notes of an import.
    #[doc(hidden)]
    pub fn is_imported(&self) -> bool {
        self.import_notes.iter().any(|note| !note.is_about_network())
    }

    /// Whether Proxmox VE sends memory without its SSH tunnel.
    #[doc(hidden)]
    pub fn has_insecure_migration(&self) -> bool {
        self.platform == PlatformId::Proxmox
            && self.network.stream_limit.is_some()
            && self.has_network_note(INSECURE_MIGRATION)
    }

    /// Selects Proxmox VE's migration type. A change of type replaces the connection limit.
    #[doc(hidden)]
    pub fn set_insecure_migration(&mut self, is_insecure: bool) {
        let was_insecure =
            self.network.stream_limit.is_some() && self.has_network_note(INSECURE_MIGRATION);
        if is_insecure != was_insecure {
            self.network.stream_limit = is_insecure.then_some(INSECURE_STREAM);
        }
        self.set_network_note(INSECURE_MIGRATION, is_insecure);
    }

    /// Whether an import has guessed the plan's link speed.
    #[doc(hidden)]
    pub fn has_guessed_link(&self) -> bool {
        self.network.link_speed.is_some() && self.has_network_note(ASSUMED_LINK)
    }

    /// Enters or clears the link speed, which ends any guess.
    #[doc(hidden)]
    pub fn set_link_speed(&mut self, speed: Option<BitRate>) {
        if self.has_guessed_link() {
            self.set_network_note(ASSUMED_LINK, false);
        }
        self.network.link_speed = speed;
    }

    /// Enters a link speed that outputs call assumed.
    pub(crate) fn guess_link_speed(&mut self, speed: BitRate) {
        self.network.link_speed = Some(speed);
        self.set_network_note(ASSUMED_LINK, true);
    }

    fn has_network_note(&self, code: u32) -> bool {
        self.import_notes.iter().any(|note| note.code == Some(code))
    }

    fn set_network_note(&mut self, code: u32, is_present: bool) {
        if !is_present {
            self.import_notes.retain(|note| note.code != Some(code));
        } else if !self.has_network_note(code) {
            let note = ImportNote { code: Some(code), ..ImportNote::read(CheckKind::Capacity) };
            self.import_notes.push(note);
        }
    }
}
