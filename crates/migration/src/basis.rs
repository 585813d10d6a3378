//! The evidence on which a live migration estimate rests.

use headroom_model::model::platform::MoveTool;

use crate::Environment;

/// The strongest evidence behind an estimate.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Basis {
    /// A throughput or setup time that was entered, or learned from logs.
    OwnValues,
    /// At least ten published migrations on this platform.
    Measurements,
    /// The platform's documentation, and fewer than ten published migrations.
    FewMeasurements,
    /// The platform's documentation alone.
    Documentation,
    /// Measurements of QEMU, on which the platform is built.
    RelatedPlatform,
}

impl Basis {
    /// The basis of the migrations in this environment.
    pub fn new(environment: &Environment) -> Basis {
        let network = &environment.network;
        if !network.stream_limit.is_default() || !network.setup.is_default() {
            return Basis::OwnValues;
        }
        match environment.platform.move_tool {
            MoveTool::Libvirt | MoveTool::Proxmox => Basis::Measurements,
            MoveTool::FirstPowerShell | MoveTool::PowerShell | MoveTool::Xe => {
                Basis::FewMeasurements
            }
            MoveTool::ClusterExe | MoveTool::PowerCli => Basis::Documentation,
            MoveTool::Nutanix | MoveTool::Ganeti => Basis::RelatedPlatform,
        }
    }

    /// Its key in JSON.
    pub fn key(self) -> &'static str {
        match self {
            Basis::OwnValues => "ownValues",
            Basis::Measurements => "measurements",
            Basis::FewMeasurements => "fewMeasurements",
            Basis::Documentation => "documentation",
            Basis::RelatedPlatform => "relatedPlatform",
        }
    }
}
