//! The sizing of a plan that has VMs and host models, but no host in service.

use headroom_analysis::analysis::Analysis;

use super::{headline, table};
use crate::report::blocks::{Block, TextSection};

/// The hosts that such a plan needs, or why it cannot be sized. `None` for any other plan.
pub fn listed_models(analysis: &Analysis) -> Option<TextSection> {
    Some(match analysis.advice().sizing()? {
        Ok(sizing) => {
            let mut section = TextSection::new(headline(sizing), sizing.report_warnings.clone());
            section.blocks.push(Block::Table(table(sizing)));
            section
        }
        Err(problem) => TextSection::new(problem.cause.clone(), [problem.action.clone()]),
    })
}
