//! Builds the [`Inventory`] of some files: reads their tables, then runs every transform and check.
//!
//! A `Table` is a header and its rows. A `MappedTable` adds the meaning of each column. Reading
//! creates the host and VM records, and a *join* completes them from supplementary tables
//! (`VmFacts`, `HostFacts`). A *collected* cluster is built by a reader in `vendors::collected`,
//! and not from tables.

use std::cell::RefCell;

use headroom_model::model::{CheckKind, NoteResult};

use crate::cells::mapped_table::MappedTable;
use crate::checks::unread_columns;
use crate::facts::Origin;
use crate::headers::header_row::RowKind;
use crate::input::Sources;
use crate::inventory::Inventory;
use crate::layout::split::{self, Table};
use crate::layout::{mixed, paging, platform};
use crate::options::Options;
use crate::problems::Problems;
use crate::progress::{Progress, RowProgress};
use crate::read::choices::choose_kinds;
use crate::read::readings::chosen_kind;
use crate::readings::Inquiry;
use crate::report::into_warning;
use crate::report::unknown_table_error;
use crate::transforms::{physical, rules};
use crate::vendors::{self, kubernetes, kubevirt, nutanix, nutanix_collector};

/// The context that transforms and checks receive with the inventory.
struct PipelineInput<'a, 'p> {
    sources: &'a Sources,
    options: &'a Options,
    tables: &'a [Table<'a>],
    mapped_tables: &'a [MappedTable<'a>],
    /// Counts the processed rows. The joins advance it through a shared reference.
    steps: RefCell<RowProgress<'a, 'p>>,
}

impl<'a> PipelineInput<'a, '_> {
    fn of_kind(&self, kind: RowKind) -> impl Iterator<Item = &'a MappedTable<'a>> {
        self.mapped_tables.iter().filter(move |table| table.kind == kind)
    }
}

type Transform = fn(&mut Inventory, &PipelineInput<'_, '_>);

/// The steps that change the inventory, in order.
const TRANSFORMS: &[Transform] = &[
    |inventory, input| {
        (inventory.named_platform, inventory.likely_platform) =
            match platform::detect(input.tables, inventory.platform) {
                platform::Detected::Named(id) => (Some(id), None),
                platform::Detected::Likely(id) => (None, Some(id)),
                platform::Detected::Unknown => (None, None),
            };
    },
    |inventory, input| {
        let PipelineInput { sources, tables, mapped_tables, options, .. } = input;
        let leftovers = inventory.check_leftover_tables(sources, tables, mapped_tables, options);
        inventory.record_unread_sheets(sources, &leftovers);
    },
    |inventory, input| inventory.virtualize_physical_servers(input.tables),
    |inventory, input| inventory.handle_ranges(input.mapped_tables, input.options),
    // Before duplicates, which are found by the name of their cluster.
    |inventory, _| inventory.resolve_cluster_ids(),
    |inventory, input| inventory.merge_duplicates(input.mapped_tables),
    // Records that come from no table have no duplicates.
    |inventory, input| {
        if let Some((file, text)) = &input.sources.ganeti {
            inventory.add_ganeti(file, text);
        }
    },
    // Before the join, which reports rows about unknown VMs.
    |inventory, input| kubevirt::add_bare_instances(inventory, input.mapped_tables),
    |inventory, input| {
        inventory.join_vms(input.of_kind(RowKind::VmFacts), &mut input.steps.borrow_mut())
    },
    |inventory, input| inventory.flag_local_storage(input.of_kind(RowKind::Storage)),
    // After the join, since a running instance has a size. Removes the VMs that still lack one.
    |inventory, input| inventory.resolve_flavors(input.of_kind(RowKind::Sizes)),
    // After the join, which can set a VM's current host.
    |inventory, input| {
        inventory.add_referenced_hosts(input.of_kind(RowKind::HostFacts), input.options)
    },
    |inventory, input| {
        inventory.join_hosts(input.of_kind(RowKind::HostFacts), &mut input.steps.borrow_mut())
    },
    |inventory, input| inventory.flag_nonmembers(input.of_kind(RowKind::HostFacts)),
    |inventory, input| inventory.apply_host_notes(input.options),
    // No record from a table is added or removed by the next seven steps.
    |inventory, input| rules::apply_tables(inventory, input.of_kind(RowKind::Rules).collect()),
    |inventory, input| kubernetes::apply_constraints(inventory, input.tables),
    |inventory, input| {
        unread_columns::flag(inventory, input.tables, input.mapped_tables, input.options)
    },
    |inventory, input| inventory.read_gpus(input.mapped_tables, input.options),
    |inventory, input| inventory.add_labels(input.mapped_tables, input.options),
    |inventory, _| nutanix::record_controllers(inventory),
    |inventory, input| vendors::finish(inventory, input.mapped_tables),
    |inventory, input| inventory.read_empty_ha_states(input.of_kind(RowKind::Vms)),
    // No step above applies to collected clusters. They absorb the rows that describe them.
    |inventory, input| inventory.add_collected(&input.sources.collected, input.options),
    // After every step that adds VMs.
    |inventory, input| inventory.find_unlisted_vms(input.mapped_tables),
    // Late, because every step above can name a cluster.
    |inventory, _| inventory.discard_guest_clusters(),
    |inventory, _| inventory.name_clusters_by_location(),
    |inventory, _| inventory.resolve_clusters(),
    |inventory, _| inventory.inherit_restart_settings(),
    |inventory, input| inventory.record_searched_columns(input.tables),
];

type Search = fn(&Inventory, &PipelineInput<'_, '_>) -> Vec<Inquiry>;

/// The steps that find columns and tables to ask about.
const QUESTIONS: &[Search] = &[
    |inventory, input| inventory.columns_with_names(input.tables),
    |inventory, input| inventory.unread_rule_tables(input.tables, input.sources),
    |inventory, input| inventory.placement_notes(input.tables),
    |inventory, input| inventory.local_disks(input.tables),
    |_, input| input.sources.skipped_file_inquiries(),
];

type Check = fn(&Inventory, &PipelineInput<'_, '_>, &mut Problems);

/// The steps that only report problems. Their order is that of the warnings.
const CHECKS: &[Check] = &[
    |inventory, _, problems| inventory.check_vms_without_memory(problems),
    |inventory, input, problems| inventory.check_free_text(input.tables, input.sources, problems),
    |inventory, _, problems| inventory.check_totals(problems),
    |inventory, input, problems| inventory.check_unread_files(input.sources, problems),
    |inventory, input, problems| inventory.check_nodes_without_guests(input.tables, problems),
    |inventory, _, problems| inventory.check_stretched_clusters(problems),
    |inventory, _, problems| inventory.check_vms_without_cluster(problems),
    // Last, because every step above can read a column.
    |_, input, problems| {
        let read_elsewhere = physical::usage_headers(input.tables);
        unread_columns::report_unused(input.mapped_tables, &read_elsewhere, problems)
    },
];

impl Inventory {
    /// Reads every table and reports the share of rows that is done.
    pub(crate) fn from_sources(
        sources: &Sources,
        options: &Options,
        progress: &mut Progress<'_>,
    ) -> Inventory {
        let mut inventory = Inventory { file_names: sources.file_names(), ..Inventory::default() };
        let marked = inventory.mark_sources(sources, options);
        let sources = marked.as_ref().unwrap_or(sources);
        let mut tables = collect_tables(sources, options, &mut inventory.problems);
        inventory.choose_tables(&mut tables, options);
        inventory.choose_vms(&mut tables, sources, options);
        if let [table] = tables.as_mut_slice()
            && options.expects_vms
            && sources.collected.is_empty()
            && !table.has_vendor_format()
        {
            (table.header, table.row_kind) =
                (table.header.with_row_kind(RowKind::Vms), Some(RowKind::Vms));
        }
        choose_kinds(&mut tables, options);
        inventory.offer_vms(&tables, sources);
        let mut steps = RowProgress {
            progress,
            done: 0,
            total: tables.iter().map(|table| table.rows.len() as u64).sum(),
        };
        let mapped_tables = inventory.read_all(&tables, options, &mut steps);
        inventory.mappings = mapped_tables.iter().map(MappedTable::describe).collect();
        if tables.is_empty() {
            inventory.refusal = Some(unknown_table_error(""));
        }
        let input = PipelineInput {
            sources,
            options,
            tables: &tables,
            mapped_tables: &mapped_tables,
            steps: RefCell::new(steps),
        };
        for transform in TRANSFORMS {
            transform(&mut inventory, &input);
        }
        for search in QUESTIONS {
            for inquiry in search(&inventory, &input) {
                inventory.ask(&inquiry, options);
            }
        }
        // Moved out, so that a check can add problems while it borrows the inventory.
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
fn collect_tables<'a>(
    sources: &'a Sources,
    options: &Options,
    problems: &mut Problems,
) -> Vec<Table<'a>> {
    for problem in &sources.problems {
        problems.push(problem.clone());
    }
    for problem in &sources.unread_files {
        problems.push_for(
            Origin::default(),
            into_warning(problem.clone()),
            Some((CheckKind::Inventory, NoteResult::Unread)),
        );
    }
    let sheets = sources.sheets.iter();
    let sheets: Vec<_> = sheets.map(|source| (&*source.file, &source.sheet)).collect();
    paging::report_missing(&sources.pages, &sheets, problems);
    let sheets = sources.sheets.iter().filter(|source| {
        !source.is_unread() && !nutanix_collector::is_summary(source, &sources.sheets)
    });
    let mut tables = Vec::from_iter(sheets.flat_map(|source| split::find_tables(source, problems)));
    for table in &mut tables {
        table.row_kind = chosen_kind(&table.source.sheet.name, options).or(table.row_kind);
    }
    mixed::classify_tables(tables, problems)
}
