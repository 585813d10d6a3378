//! Builds the [`Inventory`] of some files: reads their tables, then runs every transform and check.

use std::cell::RefCell;

use crate::cells::list::List;
use crate::decode::paging;
use crate::decode::source::Sources;
use crate::headers::header::RowKind;
use crate::headers::{platform, unread_columns};
use crate::inventory::Inventory;
use crate::layout::mixed;
use crate::layout::split::{self, Table};
use crate::options::Options;
use crate::problems::Problems;
use crate::progress::{Progress, Steps};
use crate::transforms::rules;
use crate::vendors::{self, kubernetes, kubevirt, nutanix, nutanix_collector};

/// What transforms and checks can read besides the inventory.
struct Input<'a, 'p> {
    sources: &'a Sources,
    options: &'a Options,
    tables: &'a [Table<'a>],
    lists: &'a [List<'a>],
    steps: RefCell<Steps<'a, 'p>>,
}

impl<'a> Input<'a, '_> {
    fn of(&self, kind: RowKind) -> impl Iterator<Item = &'a List<'a>> {
        self.lists.iter().filter(move |list| list.kind == kind)
    }
}

type Transform = fn(&mut Inventory, &Input<'_, '_>);

/// The steps that change the inventory, in order.
const TRANSFORMS: &[Transform] = &[
    |it, input| {
        (it.named_platform, it.likely_platform) = platform::named(input.tables, it.platform);
    },
    |it, input| it.record_unread_sheets(input.sources),
    |it, input| it.take_physical_servers(input.tables),
    |it, input| it.handle_ranges(input.lists, input.options.expand_ranges),
    // Before duplicates, which are found by the name of their cluster.
    |it, _| it.call_clusters_by_name(),
    |it, input| it.forget_repeated(input.lists),
    // Records that come from no table have no duplicates.
    |it, input| {
        if let Some((file, text)) = &input.sources.ganeti {
            it.take_ganeti(file, text);
        }
    },
    // Before the join, which reports rows about unknown VMs.
    |it, input| kubevirt::add_bare_instances(it, input.lists),
    |it, input| it.join_vms(input.of(RowKind::VmFacts), &mut input.steps.borrow_mut()),
    |it, input| it.flag_local_storage(input.of(RowKind::Storage)),
    // After the join, since a running instance has a size. Removes the VMs that still lack one.
    |it, input| it.enter_sizes(input.of(RowKind::Sizes)),
    // After the join, which can say on which host a VM runs.
    |it, input| it.name_hosts(input.of(RowKind::HostFacts), input.options),
    |it, input| it.join_hosts(input.of(RowKind::HostFacts), &mut input.steps.borrow_mut()),
    |it, input| it.flag_nonmembers(input.of(RowKind::HostFacts)),
    |it, _| it.weigh_remarks(),
    // No record from a table is added or removed by the next five steps.
    |it, input| rules::add(it, input.of(RowKind::Rules).collect()),
    |it, input| kubernetes::add(it, input.tables),
    |it, input| unread_columns::flag(it, input.tables, input.lists),
    |it, _| nutanix::record_controllers(it),
    |it, input| vendors::finish(it, input.lists),
    |it, input| it.read_empty_ha_states(input.of(RowKind::Vms)),
    // No step above applies to collected clusters. They absorb the rows that describe them.
    |it, input| it.add_collected(&input.sources.collected, input.options),
    // Last, because every step above can name a cluster.
    |it, _| it.forget_clusters_of_guests(),
    |it, _| it.name_clusters_by_place(),
    |it, _| it.settle_clusters(),
];

type Check = fn(&Inventory, &Input<'_, '_>, &mut Problems);

/// The steps that only report problems. Their order is that of the warnings.
const CHECKS: &[Check] = &[
    |it, _, out| it.check_vms_without_memory(out),
    |it, input, out| it.check_columns_with_names(input.tables, out),
    |it, input, out| it.check_unread_rule_lists(input.tables, input.sources, out),
    |it, input, out| it.check_remarks_about_placement(input.tables, out),
    |it, input, out| it.check_local_disks(input.tables, out),
    |it, input, out| it.check_zones(input.tables, out),
    |it, input, out| it.check_free_text(input.tables, input.sources, out),
    |it, _, out| it.check_totals(out),
    |it, input, out| it.check_nodes_without_guests(input.tables, out),
    |it, _, out| it.check_stretched_clusters(out),
    |it, _, out| it.check_vms_without_cluster(out),
];

impl Inventory {
    /// Reads every table and reports the share of rows that is done.
    pub(crate) fn of(
        sources: &Sources,
        options: &Options,
        progress: &mut Progress<'_>,
    ) -> Inventory {
        let mut inventory = Inventory::default();
        let tables = tables(sources, &mut inventory.problems);
        let mut steps = Steps {
            progress,
            done: 0,
            all: tables.iter().map(|table| table.rows.len() as u64).sum(),
        };
        let lists = inventory.read_all(&tables, options, &mut steps);
        if tables.is_empty() {
            inventory.refusal = Some(crate::unknown_table(""));
        }
        let input = Input {
            sources,
            options,
            tables: &tables,
            lists: &lists,
            steps: RefCell::new(steps),
        };
        for transform in TRANSFORMS {
            transform(&mut inventory, &input);
        }
        let mut problems = std::mem::take(&mut inventory.problems);
        for check in CHECKS {
            check(&inventory, &input, &mut problems);
        }
        inventory.problems = problems;
        inventory.resolve_origins();
        inventory
    }
}

/// The tables in all sheets that are read.
fn tables<'a>(sources: &'a Sources, problems: &mut Problems) -> Vec<Table<'a>> {
    for problem in &sources.problems {
        problems.push(problem.clone());
    }
    let sheets = sources.sheets.iter();
    let sheets: Vec<_> = sheets
        .map(|source| (&*source.file, &source.sheet))
        .collect();
    paging::report_missing(&sources.pages, &sheets, problems);
    let sheets = sources
        .sheets
        .iter()
        .filter(|source| !source.is_unread() && !nutanix_collector::is_summary(source, sources));
    let tables = sheets
        .flat_map(|source| split::tables(source, problems))
        .collect();
    mixed::settled(tables, problems)
}
