//! The option `--memory`.

use headroom_model::model::MemoryBasis;

/// The memory by which VMs count.
#[derive(clap::Args, Clone, Copy, Default)]
pub struct MemoryOption {
    /// Count each VM's configured memory, or its memory in use where the inventory has it
    #[arg(long, value_enum, value_name = "BASIS")]
    memory: Option<Basis>,
}

#[derive(Clone, Copy, clap::ValueEnum)]
enum Basis {
    Configured,
    Consumed,
}

impl MemoryOption {
    /// The selected basis. Without one, the plan's own applies.
    pub fn basis(self) -> Option<MemoryBasis> {
        self.memory.map(|basis| match basis {
            Basis::Configured => MemoryBasis::Configured,
            Basis::Consumed => MemoryBasis::Consumed,
        })
    }
}
