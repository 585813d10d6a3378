//! The names of host or VM groups, in one buffer so that a cluster is cheap to build and copy.

use headroom_model::model::member_name;

#[derive(Debug, Clone, PartialEq)]
pub(super) struct GroupNames {
    text: String,
    /// For each group, where its name ends and how many members it has.
    groups: Vec<(usize, u32)>,
}

impl GroupNames {
    pub(super) fn new<'a>(groups: impl Iterator<Item = (&'a str, u32)>) -> GroupNames {
        let mut text = String::new();
        let add = |(name, count)| {
            text.push_str(name);
            (text.len(), count)
        };
        let groups = groups.map(add).collect();
        GroupNames { text, groups }
    }

    /// The name of one member of a group.
    pub(super) fn member(&self, group: usize, member: u32) -> String {
        let start = self.groups[..group].last().map_or(0, |(end, _)| *end);
        let (end, count) = self.groups[group];
        member_name(&self.text[start..end], count, member)
    }
}
