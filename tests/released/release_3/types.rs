//! The public constants, fields, variants and traits of release 3, from its rustdoc JSON.
//! This list is frozen.

use std::collections::BTreeMap;
use std::error::Error;
use std::fmt::Debug;
use std::fmt::Display;
use std::hash::Hash;
use std::ops::AddAssign;
use std::ops::Index;
use std::ops::IndexMut;
use std::ops::Range;
use std::ops::SubAssign;
use std::rc::Rc;
use std::time::Duration;

use headroom::*;
use serde::Serialize;
use serde::de::DeserializeOwned;

constants! {
    CheckState::ALL: [CheckState; 5];
    Effort::INTERACTIVE: Effort;
    Effort::BRIEF: Effort;
    Effort::QUICK: Effort;
    Effort::THOROUGH: Effort;
    Memory::ZERO: Memory;
    SummaryStatus::ALL: [SummaryStatus; 5];
    advice::balance::LEVELS: [u32; 3];
    advice::growth::MAX_MONTHS: u32;
    advice::smallest::STEP: Memory;
    advice::start::MAX_STARS: u32;
    assess::checks::WITH_PROPOSED: &str;
    assess::checks::cpu::MAX_VCPUS_PER_CORE: u64;
    assess::checks::words::MAX_NAMES: usize;
    base::catalog::CATALOG: &[base::catalog::Entry];
    base::code::AFFINITY_BROKEN: u16;
    base::code::AMBIGUOUS_NUMBER: u16;
    base::code::AMBIGUOUS_TABLE: u16;
    base::code::ANTI_AFFINITY_BROKEN: u16;
    base::code::ASSUMED_CEPH_MEMORY: u16;
    base::code::ASSUMED_CORES: u16;
    base::code::ASSUMED_DEVICE_VOTES: u16;
    base::code::ASSUMED_HA: u16;
    base::code::ASSUMED_PLATFORM: u16;
    base::code::ASSUMED_UNIT: u16;
    base::code::BAD_NAME: u16;
    base::code::BOOT_SHARE_TOO_LARGE: u16;
    base::code::BOUND_VM_WITHOUT_HOST: u16;
    base::code::CHARACTER_ENCODING: u16;
    base::code::CLUSTER_HOST_LIMIT: u16;
    base::code::CLUSTER_SAYS: u16;
    base::code::CLUSTER_VM_LIMIT: u16;
    base::code::CONSUMED_MEMORY_IGNORED: u16;
    base::code::CONTRADICTING_FIELDS: u16;
    base::code::DAMAGED_LINK: u16;
    base::code::DISKS_SPECIFIED_TWICE: u16;
    base::code::DOUBTFUL_HOST: u16;
    base::code::DOUBTFUL_INPUT: u16;
    base::code::DOUBTFUL_TOTAL: u16;
    base::code::DRIVE_LETTER_LIMIT: u16;
    base::code::DUPLICATE_NAME: u16;
    base::code::DUPLICATE_VM_NAME: u16;
    base::code::EMPTY: u16;
    base::code::EMPTY_CELL: u16;
    base::code::EMPTY_VM_GROUP: u16;
    base::code::FOREIGN_JSON: u16;
    base::code::FOREIGN_SCHEDULER: u16;
    base::code::GANETI_FIELD: u16;
    base::code::GANETI_FORTHCOMING: u16;
    base::code::GANETI_FREE_TOO_LARGE: u16;
    base::code::GANETI_LOCAL_DISKS: u16;
    base::code::GANETI_NOT_BALANCED: u16;
    base::code::GANETI_NO_SECONDARY: u16;
    base::code::GANETI_OFFLINE: u16;
    base::code::GANETI_SAME_NODES: u16;
    base::code::GANETI_SEVERAL_GROUPS: u16;
    base::code::GANETI_SEVERAL_TAGS: u16;
    base::code::GANETI_SOFT_RATIO: u16;
    base::code::GANETI_UNACCOUNTED: u16;
    base::code::GANETI_UNKNOWN_GROUP: u16;
    base::code::GANETI_UNKNOWN_NODE: u16;
    base::code::HARD_RULE_CONFLICT: u16;
    base::code::HA_IS_OFF: u16;
    base::code::HOST_CORE_LIMIT: u16;
    base::code::HOST_LIST_LENGTH: u16;
    base::code::HOST_MEMORY_LIMIT: u16;
    base::code::HOST_NOT_ALLOWED: u16;
    base::code::HOST_OUT_OF_SERVICE: u16;
    base::code::HOST_VCPU_LIMIT: u16;
    base::code::HOST_VM_LIMIT: u16;
    base::code::IGNORED_COLUMNS: u16;
    base::code::IMPLAUSIBLE_LICENSE_COUNT: u16;
    base::code::INCOMPLETE: u16;
    base::code::INVALID_CPUS: u16;
    base::code::INVALID_DYNAMIC_MEMORY: u16;
    base::code::INVALID_ESTIMATE_REQUEST: u16;
    base::code::INVALID_GROWTH: u16;
    base::code::INVALID_HOST_MEMORY: u16;
    base::code::INVALID_HOST_NAME: u16;
    base::code::INVALID_MTU: u16;
    base::code::INVALID_POLICY_VALUE: u16;
    base::code::INVALID_POOL_NAME: u16;
    base::code::INVALID_PROBE_VM: u16;
    base::code::INVALID_RULE_NAME: u16;
    base::code::INVALID_SERVICE_VALUE: u16;
    base::code::INVALID_SIZING_REQUEST: u16;
    base::code::INVALID_STORAGE_VALUE: u16;
    base::code::INVALID_VM_MEMORY: u16;
    base::code::INVALID_VM_OVERHEAD: u16;
    base::code::LEFT_OUT_ROWS: u16;
    base::code::LOCAL_STORAGE: u16;
    base::code::LONGER_ROWS: u16;
    base::code::LOST_MEANING: u16;
    base::code::MIGRATION_SHARE_TOO_LARGE: u16;
    base::code::MISSING_COLUMN: u16;
    base::code::MIXED_CURRENCIES: u16;
    base::code::MIXED_RULE_SCOPES: u16;
    base::code::MORE_PROBLEMS: u16;
    base::code::NETWORK_PORT_LIMIT: u16;
    base::code::NEWER_DOCUMENT: u16;
    base::code::NEWER_LINK: u16;
    base::code::NOTHING_CHOSEN: u16;
    base::code::NOT_A_LINK: u16;
    base::code::NO_ALLOWED_HOST: u16;
    base::code::NO_FAULT_DOMAINS: u16;
    base::code::NO_HOST: u16;
    base::code::NO_REPLICA_HOSTS: u16;
    base::code::NO_ROWS: u16;
    base::code::NO_VMS: u16;
    base::code::NO_VOTES: u16;
    base::code::OFFLINE_HOSTS: u16;
    base::code::OPEN_QUOTE: u16;
    base::code::OVERSIZED_LINK: u16;
    base::code::OVERSIZED_WORKBOOK: u16;
    base::code::PATCHING_TOO_LONG: u16;
    base::code::PHYSICAL_SERVERS: u16;
    base::code::PLAN_TOO_LARGE: u16;
    base::code::POOL_TOO_FULL: u16;
    base::code::RATIO_TOO_SMALL: u16;
    base::code::RESERVE_TOO_LARGE: u16;
    base::code::RESULT_NOT_VERIFIED: u16;
    base::code::RISK_WITHOUT_REASON: u16;
    base::code::RULE_NOT_TAKEN: u16;
    base::code::RULE_SCOPE_MISSING: u16;
    base::code::SEVERAL_CLUSTERS: u16;
    base::code::SEVERAL_DOMAINS: u16;
    base::code::SEVERAL_IN_NAME: u16;
    base::code::SIZING_IMPOSSIBLE: u16;
    base::code::SOFT_RULE_CONFLICT: u16;
    base::code::TARGET_LEAVES_NO_HOST: u16;
    base::code::TOO_FEW_SERVICE_NODES: u16;
    base::code::TOO_FEW_STORAGE_HOSTS: u16;
    base::code::TOO_LARGE: u16;
    base::code::TOO_MANY_ROWS: u16;
    base::code::TOO_MANY_RULES: u16;
    base::code::TOO_MANY_VOTES: u16;
    base::code::TRUNCATED_LINK: u16;
    base::code::TWO_AFFINITY_SCOPES: u16;
    base::code::TWO_NODE_IGNORED: u16;
    base::code::TWO_NODE_WITHOUT_FENCING: u16;
    base::code::UNCLEAR_CLUSTERS: u16;
    base::code::UNKNOWN_CURRENT_HOST: u16;
    base::code::UNKNOWN_KIND: u16;
    base::code::UNKNOWN_OWNER: u16;
    base::code::UNKNOWN_PLATFORM: u16;
    base::code::UNKNOWN_POOL: u16;
    base::code::UNKNOWN_POOL_HOST: u16;
    base::code::UNKNOWN_RULE: u16;
    base::code::UNKNOWN_SERVICE_VM: u16;
    base::code::UNKNOWN_SIZE: u16;
    base::code::UNKNOWN_STORAGE_LOCATION: u16;
    base::code::UNKNOWN_WITNESS_LOCATION: u16;
    base::code::UNLISTED_HOST: u16;
    base::code::UNLISTED_NODE: u16;
    base::code::UNREADABLE_CELL: u16;
    base::code::UNREADABLE_DOCUMENT: u16;
    base::code::UNREADABLE_FILE: u16;
    base::code::UNREADABLE_INPUT: u16;
    base::code::UNREADABLE_OPTIONS: u16;
    base::code::UNREADABLE_WORKBOOK: u16;
    base::code::UNREAD_LIST: u16;
    base::code::UNSUPPORTED_POST_COPY: u16;
    base::code::UNSUPPORTED_PROTECTION: u16;
    base::code::UNSUPPORTED_STORAGE: u16;
    base::code::UNSUPPORTED_WITNESS: u16;
    base::code::USAGE_EXCEEDS_MEMORY: u16;
    base::code::VCPUS_EXCEED_CORES: u16;
    base::code::VM_FITS_NO_HOST: u16;
    base::code::VM_MEMORY_LIMIT: u16;
    base::code::VM_VCPU_LIMIT: u16;
    base::code::VOTES_IGNORED: u16;
    base::code::ZERO_BANDWIDTH: u16;
    base::code::ZERO_DOWNTIME_LIMIT: u16;
    base::code::ZERO_OPERATIONS_VALUE: u16;
    base::explain::DEFAULT: &str;
    chart::FULL: f64;
    chart::bars::Tone::HATCHES: [(chart::bars::Tone, &str); 6];
    chart::curves::SPEEDS: [u64; 5];
    chart::drawing::BAR: f64;
    chart::drawing::GAP: f64;
    chart::drawing::LEAST: f64;
    chart::hosts::SizeClass::ALL: [chart::hosts::SizeClass; 4];
    cluster::Dimension::COUNT: usize;
    cluster::Dimension::ALL: [cluster::Dimension; 5];
    cluster::Size::ZERO: cluster::Size;
    entry::YES_NO: &[entry::Choice];
    format::document::FORMAT: &str;
    format::document::VERSION: u32;
    format::export::KINDS: [(&str, &str); 22];
    format::limits::CELL_BYTES: usize;
    format::limits::COLUMNS: usize;
    format::limits::DOCUMENT_BYTES: usize;
    format::limits::DOCUMENT_TEXT_BYTES: usize;
    format::limits::HOSTS: usize;
    format::limits::IMPORT_BYTES: usize;
    format::limits::LINK_BYTES: usize;
    format::limits::NAME_CHARACTERS: usize;
    format::limits::PROBLEMS: usize;
    format::limits::ROWS: usize;
    format::limits::SHARED_TEXT_BYTES: u64;
    format::limits::SHEETS: usize;
    format::limits::SHEETS_BYTES: usize;
    format::limits::WORKBOOK_BYTES: u64;
    format::report::FORMAT: &str;
    format::report::VERSION: u32;
    format::report::clusters::FORMAT: &str;
    format::settings::ABOUT: &str;
    format::settings::AS_EACH_IS: &str;
    format::settings::DEFAULT: &str;
    format::settings::FIND: &str;
    format::settings::VMS: &str;
    format::sizing::FORMAT: &str;
    migration::START_UP: model::platform::Fact<Duration>;
    migration::band::Case::LIKELY: migration::band::Case;
    migration::precopy::MAX_ROUNDS: u32;
    migration::precopy::SLOWED_RATE: model::platform::Fact<units::Percent>;
    migration::schedule::MAX_AT_ONCE: u32;
    migration::stop_rules::KNOWN_RULES: [migration::stop_rules::KnownRule; 13];
    model::bounds::MAX_CPUS: u32;
    model::bounds::MAX_HOSTS: u64;
    model::bounds::MAX_HOST_MEMORY: Memory;
    model::bounds::MAX_POOLS: u64;
    model::bounds::MAX_SERVICES: u64;
    model::bounds::MAX_VMS: u64;
    model::bounds::MAX_VM_MEMORY: Memory;
    outage::availability::YEAR: Duration;
    outage::service::CALLED: [Duration; 3];
    readiness::Level::ALL: [readiness::Level; 5];
    report::FEW_ROWS: usize;
    report::WITH_PLANNED: &str;
    report::advice::ASKED_APART: [&str; 5];
    report::fleet::COLUMN_HEADERS: [&str; 9];
    report::fleet::HEADS: [&str; 9];
    report::moves::COLUMNS: [&str; 6];
    report::operations::COLUMNS: [&str; 9];
    report::operations::TOPICS: [(&str, &str); 3];
    report::pairs::MAX_HOSTS: u64;
    report::predicted::BY_RESERVATION: &str;
    report::rules::COLUMNS: [&str; 5];
    report::rules::METHOD: [&str; 3];
    rules::RULES: [&rules::Rule; 17];
    rules::WITHOUT_END: i64;
    settings::COSTS: &[settings::fields::Field<Plan>];
    settings::NETWORK: &[settings::fields::Field<Plan>];
    settings::OPERATIONS: &[settings::fields::Field<Plan>];
    settings::POLICY: &[settings::fields::Field<Plan>];
    settings::STORAGE: &[settings::fields::Field<Plan>];
    settings::growth::GROWTH: &[settings::fields::Field<Plan>];
    settings::host::HOST: &[settings::fields::Field<HostGroup>];
    settings::network::USUAL_SPEEDS: [u64; 5];
    settings::pool::POOL: &[settings::fields::Field<model::Pool>];
    settings::priors::INPUTS: usize;
    settings::priors::JUST_STARTED: Memory;
    settings::priors::PRIORS: [[settings::priors::Prior; 2]; 21];
    settings::ranges::DRAWS: usize;
    settings::service::SERVICE: &[settings::fields::Field<model::Service>];
    settings::service::USUAL_REPLICA: u32;
    settings::storage_memory::KINDS: [model::StorageKind; 5];
    settings::value::NO_YES: &[settings::value::Word];
    settings::vm::VM: &[settings::fields::Field<VmGroup>];
    sizing::Resource::ALL: [sizing::Resource; 8];
    survival::ClusterHealth::FIRM: survival::ClusterHealth;
    units::Percent::HUNDRED: units::Percent;
    validate::NO_HOST: problem::Code;
}

aliases! {
    blame::Blame = assess::blocking_rules::Blame;
    capacity::Effort = Effort;
    capacity::FailingSet = survival::FailingSet;
    capacity::LeftOver = survival::LeftOver;
    capacity::Level = survival::Level;
    capacity::Restarts = survival::Restarts;
    ['a] capacity::Situation<'a> = survival::PlacementState<'a>;
    capacity::rules::Compared = rules::Compared;
    capacity::rules::FigureTable = rules::FigureTable;
    capacity::rules::Rule = rules::Rule;
    capacity::rules::RuleAnswer = rules::RuleAnswer;
    capacity::rules::RuleOptions = rules::RuleOptions;
    ['a] capacity::rules::Scene<'a> = rules::RuleView<'a>;
    ['a] capacity::situation::Places<'a> = survival::situation::Places<'a>;
    chart::frontier::Plot = chart::Drawing;
    chart::reading::Place = (usize, usize);
    demand::HostRoom = cluster::sizing::HostRoom;
    demand::PolicyInForce = settings::PolicyInForce;
    entry::Choice = (&'static str, &'static str);
    explain::Explanation = base::explain::Explanation;
    explain::Input = base::explain::Input;
    format::export::commands::Step = format::export::commands::VmMove;
    format::settings::Part = format::settings::Fieldset;
    format::settings::Step = format::settings::NextForm;
    migration::schedule::Tried = migration::schedule::Trial;
    ['a] packing::exact::Accept<'a> = &'a mut dyn FnMut(&[packing::Assignment]) -> bool;
    placement::packing::Lot = packing::Batch;
    placement::packing::Packing = packing::Packing;
    placement::packing::Put = packing::Assignment;
    placement::packing::Ranks = packing::Ranks;
    placement::packing::Weights = packing::Weights;
    problem::Problem = Problem;
    ranges::Range = migration::band::Range;
    readiness::Look = fn(&Plan, &Answers) -> Option<readiness::Seen>;
    report::blocks::Picture = chart::Drawing;
}

structs! {
    Answers { cluster: cluster::Cluster, basis: assess::Basis, placement: capacity::Placement,
        homeless_reason: Option<packing::bounds::Reason>, levels: Vec<survival::Level>,
        ground: survival::QuorumAndStorage, planned: placement::Answer, blame_for_loss: assess::blocking_rules::Blame,
        blame_for_placement: assess::blocking_rules::Blame, variants: Vec<assess::variants::Variant>,
        headroom: placement::Headroom, migration: Vec<migration::VmTimes>, simulator: scheduler::Simulator,
        restart: scheduler::RestartCheck, findings: assess::checks::Findings }
    Assessment { problems: Vec<Problem>, policy: settings::PolicyInForce, answers: Option<Answers> }
    Check { kind: model::CheckKind, state: CheckState, finding: String, detail: String, blocks_requirement: bool }
    Effort { sets: u64, samples: bool, steps: u64, tries: u32, exchanges: u64, rounds: u32, states: u64,
        joint_steps: u64, failures: u32, counts: bool, explains: bool }
    Estimate { request: EstimateRequest, main: migration::estimate::Scenario,
        idle_and_busy: Option<[migration::estimate::Scenario; 2]> }
    EstimateRequest { memory: Memory, platform: Option<PlatformId>, workload: Option<model::WorkloadProfile>,
        link_speed: Option<units::BitRate>, links: Option<u32>, streams: Option<u32>, memory_in_use: Option<Memory>,
        dirty_rate: Option<units::ByteRate>, disk: Option<units::DiskSpace>, disk_write_rate: Option<units::ByteRate>,
        replicated: bool, downtime_limit: Option<Duration>, max_downtime: Option<Duration>,
        max_duration: Option<Duration> }
    HostGroup { name: String, count: u32, memory: Memory, cores: u32, threads: Option<u32>, clock: units::Megahertz,
        reserve: Option<Memory>, fault_domain: Option<String>, site: Option<String>, state: model::HostState,
        drives: Option<u32>, drive_size: Option<units::DiskSpace>, price: Option<u32>, gpu_parts: Option<u32>,
        processor: Option<String>, votes: Option<u32> }
    Opened { plan: Plan, problems: Vec<Problem>, kind: format::import::Kind }
    Plan { name: String, platform: PlatformId, hosts: Vec<HostGroup>, vms: Vec<VmGroup>, policy: model::FailoverPolicy,
        network: model::MigrationNetwork, storage: model::SharedStorage, pools: Vec<model::Pool>,
        services: Vec<model::Service>, operations: model::Operations, probe: Option<model::ProbeVm>,
        second_probe: Option<model::ProbeVm>, growth_per_month: Option<units::Percent>, readiness: model::Readiness,
        costs: model::Costs, rules: Vec<model::PlacementRule>, import_notes: Vec<model::ImportNote> }
    Problem { code: problem::Code, severity: problem::Severity, place: problem::Place, cause: String, action: String }
    Summary { status: SummaryStatus, label: String, headline: String, short_headline: Option<String>, checks: Vec<Check>
        }
    VmGroup { name: String, count: u32, memory: model::VmMemory, memory_in_use: Option<Memory>, vcpus: u32,
        cpu_reservation: units::Megahertz, memory_reservation: Memory, highly_available: bool, power: model::Power,
        priority: cluster::Priority, current_hosts: Vec<String>, possible_owners: Vec<String>,
        preferred_owners: Vec<String>, anti_affinity: Option<String>, anti_affinity_by: model::FailureUnit,
        affinity: Option<String>, affinity_by: model::FailureUnit, host_bound: bool, restarts_to_move: bool,
        workload: model::Workload, disk: Option<units::DiskSpace>, disk_used: Option<units::DiskSpace>,
        disks: Vec<model::Disk>, copies_on: Vec<String>, local_disks: bool, disk_write_rate: Option<units::ByteRate>,
        gpu_parts: u32, contact: Option<String>, rules: Vec<String>, ids: Vec<String> }
    advice::At { number: u32, tried: advice::Tried }
    advice::Enclosed { first: u32, below: Option<advice::At>, above: Option<advice::At> }
    advice::Frontier { failures: u32, first: model::ProbeVm, second: model::ProbeVm,
        points: Vec<advice::frontier::Point> }
    advice::Growth { failures: u32, per_month: units::Percent, vms: u64, most: u32, months: advice::Enclosed,
        verified: Option<(u32, advice::judge::Outcome)>, limiting_check: Option<Check> }
    advice::Mix { hosts: Vec<(HostGroup, u32)>, price: u64, is_cheapest: bool }
    advice::Next { now: Rc<advice::next::Outlook>, actions: Vec<Rc<advice::next::Action>>,
        partial: Option<Rc<advice::next::Action>>, confirmations: Vec<advice::next::Fix> }
    advice::Purchases { failures: u32, now: advice::Tried, has_no_host: bool,
        classes: Vec<advice::hosts::ClassPurchase>, in_new_places: Option<advice::hosts::ClassPurchase>,
        cheapest: Option<advice::Mix>, other_classes: usize, supported: Option<u32>,
        smallest: Option<advice::SmallestHost>, outcome: Option<advice::judge::Outcome>, broken_check: Option<Check> }
    advice::SmallestHost { like: HostGroup, steps: advice::Enclosed, most: u32 }
    advice::Tried { cluster: cluster::Cluster, answer: placement::Answer, domains: Vec<(String, u32)>,
        sites: Vec<(String, u32)> }
    advice::Worth { asked: u32, levels: Vec<advice::worth::Level> }
    advice::balance::Balance { cluster: cluster::Cluster, fullest: (cluster::HostIndex, u32),
        fullest_in: cluster::Dimension, uncounted: Option<(cluster::HostIndex, u64)>, emptiest: (cluster::HostIndex,
        u32), levels: Vec<advice::balance::Level> }
    advice::balance::Level { percent: u32, above: u32, left: u32, moves: Option<advice::moves::Moves>,
        survives: Option<u32>, plan: Option<Plan>, summary: Summary }
    advice::frontier::Point { first: u32, at_least: u32, at_most: u32, found: placement::Headroom, base: advice::Tried }
    advice::growth::Otherwise { failures: Vec<advice::Growth>, one_more: Option<(HostGroup, advice::Growth)> }
    advice::hosts::ClassPurchase { like: HostGroup, most: u32, hosts: advice::Enclosed }
    advice::judge::Outcome { plan: Plan, summary: Summary, moves_vms: bool }
    advice::moves::Move { unit: cluster::UnitIndex, from: cluster::HostIndex, to: cluster::HostIndex,
        time: advice::moves::MoveTime }
    advice::moves::MoveTime { way: advice::moves::MoveMethod, total: Option<Duration>, downtime: Option<Duration> }
    advice::moves::Moves { steps: Vec<advice::moves::Move>, stuck: Vec<advice::moves::Move>, at_least: u32,
        proof: advice::moves::Proof, total: Duration, longest_downtime: Duration, refuted: Option<placement::Refutation>
        }
    advice::next::Action { steps: Vec<advice::next::Step>, fixes: Vec<advice::next::Fix>, plan: Plan,
        then: advice::next::Outlook }
    advice::next::Bought { like: HostGroup, count: u32, unit: model::FailureUnit, domains: Vec<(String, u32)> }
    advice::next::Moved { cluster: cluster::Cluster, moves: Option<advice::moves::Moves>, places: Vec<Vec<String>> }
    advice::next::Outlook { answers: Answers, summary: Summary, lacks: Vec<advice::next::Lack>, limits: Vec<Problem> }
    advice::off::Off { serving: u32, failures: u32, hosts: Vec<String>, found: advice::Enclosed, then: Option<(Plan,
        Answers)>, too_many: survival::ClusterHealth, tried: Vec<String>, watts: u64 }
    advice::start::Start { host: String, stars: u32, stars_to_fill: u32, left: Memory, plan: Plan, then: Answers }
    advice::start::Starts { size: model::ProbeVm, hosts: Vec<advice::start::Start>, full: usize }
    advice::worth::Amount { low: f64, likely: f64, high: Option<f64> }
    advice::worth::Amounts { hosts: Option<f64>, hypervisor: Option<f64>, windows: Option<advice::worth::Windows>,
        energy: Option<f64>, downtime: Option<advice::worth::Amount> }
    advice::worth::Level { failures: u32, like: HostGroup, hosts: u32, is_least: bool, plays_all: bool,
        downtime: migration::band::Range, amounts: advice::worth::Amounts }
    advice::worth::Windows { standard: u32, datacenter: u32, price: f64 }
    analysis::FullestDrain { host: cluster::HostIndex, drain: migration::schedule::HostSchedule,
        ranges: Option<migration::schedule::bands::Bands> }
    analysis::Maintenance { ranges: migration::schedule::bands::Bands, main_uncertainty: Option<ranges::Unsure>,
        drains: Vec<migration::schedule::HostSchedule>, drain_ranges: Vec<migration::schedule::bands::Bands>,
        other_failure: Option<(model::FailureUnit, Vec<bool>)>, service_outages: Vec<migration::schedule::ServiceOutage>
        }
    analysis::PlacementChoice { placement: capacity::Placement, spares: Vec<cluster::HostIndex>, tolerated: Option<u32>
        }
    analysis::PlacementChoices { fewest_moves: Option<analysis::PlacementChoice>,
        planned: Vec<analysis::PlacementChoice> }
    assess::FailureOutcome { failed: Vec<cluster::HostIndex>, domain: Option<String>, standing: survival::ClusterHealth,
        verdict: Verdict, fates: Vec<(cluster::VmIndex, survival::VmOutcome)>, restarts: Vec<(cluster::UnitIndex,
        cluster::HostIndex)>, moves: Vec<(cluster::UnitIndex, cluster::HostIndex)>, shed: Vec<cluster::VmIndex>,
        left_over: Vec<cluster::UnitIndex>, lack: Option<survival::LeftOver>, reason: Option<packing::bounds::Reason>,
        withheld: Option<Box<Problem>> }
    assess::Refined { planned: Option<placement::Answer>, headroom: placement::Headroom }
    assess::RestartHeadroom { vms: u32, limit: Option<assess::RestartLimit> }
    assess::Tested { placement: capacity::Placement }
    assess::blocking_rules::Blame { rules: Vec<assess::blocking_rules::VmRule>, together: bool }
    assess::checks::MemoryComparison { basis: model::MemoryBasis, other: Verdict }
    assess::variants::Variant { count: assess::variants::Count, tolerated: Option<u32>, is_refuted: bool }
    ['a] audit::Claimed<'a> { failed: &'a [cluster::HostIndex], restarts: &'a [(cluster::UnitIndex,
        cluster::HostIndex)], moves: &'a [(cluster::UnitIndex, cluster::HostIndex)], shed: &'a [cluster::VmIndex],
        all_restart: bool }
    audit::schedule::Rules { at_once: u32, each_way: bool, links: units::ByteRate, write: units::ByteRate,
        read: units::ByteRate, all_return: bool }
    base::catalog::Entry { code: problem::Code, name: &'static str, topic: &'static str, severities: &'static
        [problem::Severity], cause: &'static str, fix: &'static str, see: Option<&'static str> }
    base::explain::Explanation { title: String, result: String, formula: String, inputs: Vec<base::explain::Input>,
        source: String }
    base::explain::Input { name: String, value: String, origin: String }
    capacity::Placement { 0: Vec<Option<cluster::HostIndex>> }
    chart::Drawing { title: String, caption: String, rows: Vec<chart::drawing::Row>, legend: Vec<(chart::bars::Tone,
        String)> }
    chart::Tick { at: f64, label: String }
    chart::bars::Bars { rows: Vec<chart::drawing::Row> }
    chart::bars::Span { from: Duration, to: Duration, tone: chart::bars::Tone, label: String, title: String }
    chart::cells::Cell { tone: chart::bars::Tone, word: &'static str, title: String }
    chart::curves::Curves { rows: Vec<chart::drawing::Row>, points: Vec<migration::Point>, memories: Vec<Memory>,
        speeds: Vec<units::BitRate> }
    chart::drawing::Mark { tone: chart::bars::Tone, shape: chart::drawing::Shape, title: String }
    chart::drawing::Row { name: String, figure: String, note: String, height: f64, marks: Vec<chart::drawing::Mark> }
    chart::hosts::HostBar { host: cluster::HostIndex, state: chart::hosts::BarState, installed: Memory, room: Memory,
        used: Memory, vms: u64, arriving: u64, load: Vec<(cluster::Dimension, i64, i64)> }
    chart::hosts::HostChart { bars: Vec<chart::hosts::HostBar>, drawing: chart::Drawing, end: Memory }
    chart::levels::LevelBar { failures: u32, survived: chart::levels::Survived, yes: f64, open: f64, no: f64 }
    chart::ranges::Bar { tone: chart::bars::Tone, range: migration::band::Range, title: String }
    cluster::Apart { kind: cluster::KindIndex, units: Vec<cluster::UnitIndex> }
    cluster::Claim { demand: cluster::Size, allowed: Option<usize>, exclusions: Vec<u32> }
    cluster::Clash { group: u32, place: cluster::HostIndex, vms: Vec<cluster::VmIndex> }
    cluster::Cluster { hosts: Vec<cluster::Host>, vms: Vec<cluster::Vm>, units: Vec<cluster::Unit>,
        kinds: Vec<cluster::Kind>, allowed_sets: Vec<cluster::HostSet>, exclusion_groups: Vec<cluster::ExclusionGroup>,
        exclusion_is_hard: bool, soft_affinity: Vec<cluster::SoftAffinity>, dimensions: Vec<cluster::Dimension>,
        failures: u32, failure_units: Vec<cluster::FailureUnit>, failure_unit: model::FailureUnit,
        voters: cluster::Voters, storage: Vec<cluster::Storage>, failure_order: cluster::FailureOrder,
        after_failure: cluster::AfterFailure, probe: cluster::KindIndex, apart: Vec<cluster::Apart>,
        nothing: cluster::KindIndex }
    cluster::ExclusionGroup { name: String, by: model::FailureUnit }
    cluster::FailureUnit { name: Option<String>, hosts: Vec<cluster::HostIndex> }
    cluster::Holder { host: cluster::HostIndex, space: units::DiskSpace, drives: u32, drive: units::DiskSpace,
        domain: u32, is_up: bool }
    cluster::Host { group: usize, member: u32, capacity: cluster::Size, kept_free_at_start: i64, most_vcpus: u32,
        in_service: bool, fault_domain: cluster::HostIndex, site: cluster::HostIndex, processor: Option<u32> }
    cluster::HostIndex { 0: u32 }
    cluster::Kind { running: cluster::Claim, restart: cluster::Claim, kept: cluster::Claim, least: cluster::Claim,
        most: cluster::Claim, restarts: bool }
    cluster::KindIndex { 0: u32 }
    ['a] cluster::PlanRules<'a> { all: Vec<cluster::Rule<'a>> }
    cluster::Planned { placement: capacity::Placement, spares: Vec<cluster::HostIndex>, by_theorem: bool }
    ['a] cluster::Rule<'a> { name: &'a str, kind: model::RuleKind, by: model::FailureUnit, is_hard: bool,
        groups: Vec<usize>, declared: Option<usize> }
    cluster::Size { 0: [i64; 5] }
    cluster::SoftAffinity { name: String, by: model::FailureUnit, vms: Vec<cluster::VmIndex> }
    cluster::Storage { name: String, kind: model::StorageKind, is_foreign: bool, protection: model::Protection,
        fill: units::Percent, drive: units::DiskSpace, holders: Vec<cluster::Holder>, has_named_copies: bool,
        shares_drives: bool, is_apart_by_domain: bool, outside: Option<units::DiskSpace>, place: cluster::Stands,
        witness: Option<cluster::Stands>, has_tie_breaker: bool, units: Vec<Vec<cluster::HostIndex>>,
        places: Vec<usize>, hosts: usize, used: units::DiskSpace, written: units::DiskSpace, promised: units::DiskSpace,
        is_needed: bool, vms: u64 }
    cluster::Unit { kind: cluster::KindIndex, vms: Vec<cluster::VmIndex>, home: Option<cluster::HostIndex>,
        leaves: Option<cluster::HostIndex>, off: Option<cluster::HostIndex>, preferred: Vec<cluster::HostIndex> }
    cluster::UnitIndex { 0: u32 }
    cluster::Vm { group: usize, member: u32, claim: cluster::Claim, to_restart: cluster::Size,
        home: Option<cluster::HostIndex>, leaves: Option<cluster::HostIndex>, off: Option<cluster::HostIndex>,
        restarts: bool, sheddable: bool, restarts_if_room: bool, is_stopped: bool, moves_running: bool,
        has_copies: bool, priority: cluster::Priority, unit: Option<cluster::UnitIndex> }
    cluster::VmIndex { 0: u32 }
    cluster::Voters { rule: model::QuorumRule, witness: model::Witness, witness_always_votes: bool,
        witness_is_assumed: bool, place: cluster::Stands, advised: model::Witness, sites: usize,
        ballots: Vec<cluster::Ballot>, weights: Vec<u32>, two_node: bool, allows_two_node: bool,
        units: Vec<cluster::VotingUnit> }
    cluster::VotingUnit { name: Option<String>, hosts: Vec<cluster::HostIndex> }
    cluster::sizing::HostRoom { installed: Memory, reserve: Memory, kept_free: Memory, usable: Memory }
    format::estimate::EstimateAssumption { name: &'static str, value: String, origin: &'static str }
    format::estimate::EstimateHostFailure { restarts: bool, downtime: Option<format::report::bands::Band> }
    format::estimate::EstimateLink { gigabits_per_second: format::report::Number,
        downtime: Option<format::report::bands::Band>, total: Option<format::report::bands::Band> }
    format::estimate::EstimateLive { outcome: &'static str, downtime: Option<format::report::bands::Band>,
        total: Option<format::report::bands::Band>, matters_most: Option<&'static str>,
        helps: Vec<format::report::bands::Help> }
    format::estimate::EstimateQuick { downtime: Option<format::report::bands::Band>,
        total: Option<format::report::bands::Band> }
    format::estimate::EstimateReport { platform: &'static str, memory_mib: format::report::Number,
        link_gigabits_per_second: format::report::Number, links: u32, compression_ratio_percent: format::report::Number,
        main: format::estimate::EstimateWorkload, workloads: Vec<format::estimate::EstimateWorkload>,
        assumptions: Vec<format::estimate::EstimateAssumption> }
    format::estimate::EstimateRequiredLink { gigabits_per_second: Option<format::report::Number>,
        whole_range_gigabits_per_second: Option<format::report::Number>,
        downtime_limit_seconds: Option<format::report::Number>,
        with_downtime_limit_gigabits_per_second: Option<format::report::Number>, streams: Option<u32>,
        with_streams_gigabits_per_second: Option<format::report::Number> }
    format::estimate::EstimateWorkload { workload: &'static str, live: format::estimate::EstimateLive,
        quick: format::estimate::EstimateQuick, host_failure: format::estimate::EstimateHostFailure,
        link_speeds: Vec<format::estimate::EstimateLink>, required_link: Option<format::estimate::EstimateRequiredLink>,
        memory_in_use_mib: format::report::Number, dirty_rate_megabytes_per_second: format::report::Number,
        working_set_mib: format::report::Number, boot_seconds: format::report::Number,
        disk_copy_mib: Option<format::report::Number>, disk_write_megabytes_per_second: Option<format::report::Number> }
    format::export::Exported { name: String, media_type: &'static str, text: String }
    format::export::commands::Script { remarks: Vec<String>, steps: Vec<format::export::commands::VmMove>,
        stuck: Vec<format::export::commands::VmMove> }
    format::export::commands::VmMove { vm: String, from: String, to: String, way: format::export::commands::Mode,
        time: String }
    format::import::Cluster { label: String, kind: format::import::ClusterKind, name: String, datacenter: String,
        source: String, hosts: u64, vms: u64, key: String }
    format::import::ClusterOpened { cluster: format::import::Cluster, opened: Result<Opened, Problem> }
    format::import::Controls { legend: String, inputs: Vec<format::import::Input>, closed: bool }
    format::import::DecodedText { text: String, problem: Option<Problem> }
    format::import::Draft { preview: format::import::Preview, slots: Option<format::import::ReportedSlots> }
    format::import::Each { problems: Vec<Problem>, clusters: Vec<format::import::ClusterOpened> }
    format::import::File { name: String, content: format::import::Content }
    format::import::Input { name: String, label: String, choice: format::import::Choice }
    format::import::Options { cluster: format::import::Wanted, stopped: bool, templates: bool, used_memory: bool,
        grouped: bool, new_names: bool, hosts: Option<format::import::HostsFrom>, host_memory: String,
        host_cores: String, keeps_present: bool, platform: Option<PlatformId>, name: String, expand_ranges: bool }
    format::import::Preview { controls: Vec<format::import::Controls>, outcome: report::blocks::TextSection,
        clusters: usize }
    format::import::ReportedSlots { cluster: String, figures: String, plan: Plan, position: usize }
    format::import::Sheet { name: String, is_unread: bool }
    format::report::Advice { hosts_to_buy: Vec<format::report::HostsToBuy>,
        frontier: Option<format::report::advice::Frontier>, growth: Option<format::report::advice::Growth>,
        answers: Vec<format::report::advice::Answered>, actions: Vec<format::report::advice::RecommendedAction> }
    format::report::CheckResult { code: &'static str, level: &'static str, severity: &'static str, state: &'static str,
        should_be: &'static str, found: String, accepted_because: Option<String>, why: &'static str, remedy: &'static
        str, source: &'static str, place: Option<format::report::ProblemPlace> }
    format::report::ClusterOfInventory { cluster: String, kind: format::import::ClusterKind, name: Option<String>,
        datacenter: Option<String>, source: Option<String>, hosts: u64, vms: u64 }
    format::report::ClusterReport { cluster: format::report::ClusterOfInventory, problems: Vec<format::report::Problem>,
        report: Option<format::report::Report> }
    format::report::Clusters { format: &'static str, version: u32, problems: Vec<format::report::Problem>,
        clusters: Vec<format::report::ClusterReport> }
    format::report::FailoverCapacity { basis: &'static str, placed_by_headroom: u32, placement: _,
        homeless_reason: Option<format::report::Reason>, tolerated: Option<u32>, levels: _, counted_otherwise: _,
        quorum: _, data: _, pools: _, restart_plans: _, domain_restart_plans: _ }
    format::report::HostMemory { host: String, count: u32, installed_mib: format::report::Number,
        reserve_mib: format::report::InForce<format::report::Number>, usable_mib: format::report::Number }
    format::report::HostsToBuy { failures: u32, verdict: &'static str,
        classes: Vec<format::report::advice::HostsOfClass>, cheapest: Option<format::report::advice::CheapestHosts>,
        other_classes: format::report::Number, smallest_host: Option<format::report::advice::SmallestHost>,
        status: Option<&'static str> }
    format::report::Impossible { hosts: Vec<String>, reason: format::report::Reason }
    [T] format::report::InForce<T> { value: T, origin: format::report::Decided, source: Option<&'static str>,
        verified: Option<bool> }
    format::report::MemoryResults { basis: &'static str, configured: &'static str, consumed: &'static str }
    format::report::Migration { vms: Vec<format::report::migration::VmMigration>,
        hosts: Vec<format::report::migration::HostDrain> }
    format::report::Moves { verdict: &'static str, steps: Vec<format::report::Step>,
        without_order: Vec<format::report::Step>, moves_at_least: u32, proof: Option<format::report::MovesProof>,
        total_seconds: format::report::Number, longest_downtime_seconds: format::report::Number,
        longest_blackout_seconds: format::report::Number, refutation: Option<format::report::Impossible> }
    [Document] format::report::Opened<Document> { kind: format::import::Kind, plan: Document,
        problems: Vec<format::report::Problem> }
    [Document] format::report::OpenedCluster<Document> { cluster: format::report::ClusterOfInventory,
        plan: Option<Document>, problems: Vec<format::report::Problem> }
    [Document] format::report::OpenedClusters<Document> { problems: Vec<format::report::Problem>,
        clusters: Vec<format::report::OpenedCluster<Document>> }
    format::report::Options { effort: format::report::Effort, failures: Option<u32>, restart_plans: bool, moves: bool,
        advice: bool, rules: bool, schedule: bool, outage: bool, year: bool }
    format::report::Outages { detection: format::report::outage::DetectionTimes,
        guest_cluster_seconds: format::report::Number, guest_cluster_band: format::report::bands::Band,
        worst_host: Option<String>, worst_formula: Option<format::report::outage::Derivation>,
        losses: Vec<format::report::outage::HostLoss>, domain_losses: Vec<format::report::outage::DomainLoss> }
    [T] format::report::Part<T> { problems: Vec<format::report::Problem>, answer: Option<T> }
    format::report::PatchNight { total_seconds: format::report::Number, total_band: format::report::bands::Band,
        matters_most: Option<&'static str>, formula: format::report::outage::Derivation, hosts_at_once: u32,
        fewest_waves: bool, proved: bool, tolerated_meanwhile: Option<u32>,
        longest_downtime_seconds: format::report::Number, longest_downtime_band: format::report::bands::Band,
        away: Vec<format::report::night::Away>, fall_back: Vec<String>, sent_mib: format::report::Number,
        concurrency: format::report::night::Concurrency, other_unit: Option<&'static str>,
        waves: Vec<format::report::night::WaveOfHosts>, hosts: Vec<format::report::night::HostTimes>,
        steps: Vec<format::report::night::NightStep>, drains: Vec<format::report::night::HostToDrain> }
    format::report::Placement { failures: u32, verdict: &'static str, votes: &'static str, data: &'static str,
        placement: _, spares: Option<Vec<String>>, by_spare_host_theorem: Option<bool>,
        refutation: Option<format::report::Impossible>, headroom: format::report::placement::Headroom }
    format::report::Platform { key: &'static str, name: &'static str }
    format::report::PricedHosts { hosts: Vec<String>, most_points: format::report::Number,
        rows: Option<Vec<format::report::PriceRow>> }
    format::report::PricedSize { vm: Option<String>, count: u32, points: format::report::Number }
    format::report::Problem { code: String, severity: &'static str, place: format::report::ProblemPlace, cause: String,
        action: String }
    format::report::Readiness { checks: Vec<format::report::CheckResult>, services: Vec<format::report::ServiceTimes> }
    format::report::Report { format: &'static str, version: u32, name: String, platform: format::report::Platform,
        policy: format::report::Policy, network: format::report::Network, storage: format::report::Storage,
        operations: format::report::Operations, hosts: Vec<format::report::HostMemory>,
        problems: Vec<format::report::Problem>, answers: Option<format::report::Sections>,
        hosts_needed: Vec<format::report::HostsToBuy> }
    format::report::Rules { failures: u32, hosts: u32, headline: String, rules: Vec<format::report::rules::RuleResult> }
    format::report::Sections { summary: format::report::Summary, failover_capacity: format::report::FailoverCapacity,
        migration: format::report::Migration, placement: format::report::Placement,
        moves: Option<format::report::Moves>, advice: Option<format::report::Advice>,
        readiness: Option<format::report::Readiness>, rules: Option<format::report::Rules>,
        patch_night: Option<format::report::PatchNight>, outages: Option<format::report::Outages>,
        year: Option<format::report::Year> }
    format::report::ServiceTimes { name: String, nodes: u32, needed: u32, goes_on_after: u32,
        stops_with: Option<String>, times: Vec<format::report::TimesAway>, site_loss: &'static str,
        site_loss_band: Option<format::report::bands::Band>, lost_seconds: Option<format::report::Number> }
    format::report::Shortage { missing: format::report::Amount, on_host: String }
    format::report::Step { vms: Vec<String>, from: String, to: String, way: &'static str,
        seconds: Option<format::report::Number>, downtime_seconds: Option<format::report::Number>,
        blackout_seconds: Option<format::report::Number> }
    format::report::Summary { status: &'static str, headline: String, checks: Vec<format::report::SummaryCheck>,
        memory: Option<format::report::MemoryResults> }
    format::report::SummaryCheck { check: &'static str, state: &'static str, reason: String }
    format::report::TimesAway { takeover: &'static str, is_in_force: bool, guest_patch: format::report::bands::Band,
        guest_crash: format::report::bands::Band, host_patch: format::report::bands::Band, stops_for_patch: bool,
        host_failure: Option<format::report::bands::Band>, never_starts: Option<&'static str>,
        in_a_year: format::report::bands::Band, with_replica_seconds: Option<u32>, site_loss: &'static str,
        site_loss_band: Option<format::report::bands::Band>, lost_seconds: Option<format::report::Number> }
    format::report::Year { methods: Vec<format::report::outage::YearByMethod>, failure_units: u32,
        tolerated: Option<u32>, chance_beyond: Option<f64>, chance_beyond_low: Option<f64>,
        chance_beyond_high: Option<f64>, chance_formula: format::report::outage::Derivation,
        mean_restart_seconds: Option<format::report::Number>, mean_restart_band: Option<format::report::bands::Band> }
    format::report::advice::Answered { topic: &'static str, title: &'static str, headline: String, notes: Vec<String>,
        tables: Vec<format::report::advice::Figures> }
    format::report::advice::CheapestHosts { price: format::report::Number, is_proved: bool,
        hosts: Vec<format::report::advice::HostsAtPrice> }
    format::report::advice::Figures { caption: String, heads: Vec<String>, rows: Vec<Vec<String>> }
    format::report::advice::Frontier { failures: u32, first_size: format::report::placement::VmSize,
        second_size: format::report::placement::VmSize, points: Vec<format::report::advice::Point> }
    format::report::advice::Growth { failures: u32, percent_per_month: format::report::Number, months_looked_at: u32,
        holds_until: Option<format::report::advice::Month>, ends_in: Option<format::report::advice::Month>,
        reason: Option<format::report::Impossible>, verified_until: Option<format::report::advice::Month>,
        status: Option<&'static str> }
    format::report::advice::HostsAtPrice { memory_mib: format::report::Number, cores: u32, hosts: u32, price_each: u32 }
    format::report::advice::HostsForDomain { fault_domain: String, hosts: u32 }
    format::report::advice::HostsOfClass { memory_mib: format::report::Number, cores: u32, enough: Option<u32>,
        for_fault_domains: Vec<format::report::advice::HostsForDomain>, too_few: Option<u32>,
        reason: Option<format::report::Impossible>, lacks_votes: bool }
    format::report::advice::Month { month: u32, vms: format::report::Number }
    format::report::advice::Point { first: u32, at_least: u32, at_most: u32, reason: Option<format::report::Impossible>
        }
    format::report::advice::RecommendedAction { steps: Vec<String>, status: &'static str, headline: String }
    format::report::advice::SmallestHost { cores: u32, enough_mib: Option<format::report::Number>,
        too_little_mib: Option<format::report::Number>, no_memory_is_enough: bool,
        reason: Option<format::report::Impossible> }
    format::report::bands::Band { low_seconds: format::report::Number, likely_seconds: format::report::Number,
        high_seconds: Option<format::report::Number> }
    format::report::bands::Bands { assigned_mib: format::report::Number, in_use_mib: format::report::Number,
        live_total: Option<format::report::bands::Band>, live_downtime: Option<format::report::bands::Band>,
        quick_downtime: Option<format::report::bands::Band>, matters_most: Option<&'static str>,
        helps: Vec<format::report::bands::Help> }
    format::report::migration::Evacuation { seconds: format::report::Number, moved: format::report::Number,
        stay: format::report::Number, longest_downtime_seconds: format::report::Number, sent_mib: format::report::Number
        }
    format::report::migration::HostDrain { host: String, live: Option<format::report::migration::Evacuation>,
        quick: format::report::migration::Evacuation }
    format::report::migration::Quick { downtime_seconds: format::report::Number, write_seconds: format::report::Number,
        read_seconds: format::report::Number, fixed_seconds: format::report::Number, state_mib: format::report::Number }
    format::report::migration::Unplanned { outage_seconds: format::report::Number,
        detection_seconds: format::report::Number, start_up_seconds: format::report::Number,
        boot_seconds: format::report::Number }
    format::report::migration::VmMigration { vm: String, count: u32, quick: Option<format::report::migration::Quick>,
        quick_obstacle: Option<String>, live: Option<format::report::Live>,
        unplanned: Option<format::report::migration::Unplanned>, bands: format::report::bands::Bands }
    format::report::night::Away { vm: String, band: format::report::bands::Band }
    format::report::night::Concurrency { best: u32, limit: u32, each_way: bool, tried: Vec<format::report::night::Tried>
        }
    format::report::night::HostTimes { host: String, wave: u32, start_seconds: format::report::Number,
        empty_seconds: format::report::Number, emptying_band: format::report::bands::Band,
        patched_seconds: format::report::Number, refilled_seconds: format::report::Number }
    format::report::night::HostToDrain { host: String, seconds: format::report::Number,
        band: format::report::bands::Band, at_once: u32, live: u32, quick: u32, shut_down: u32,
        longest_downtime_seconds: format::report::Number, longest_downtime_band: format::report::bands::Band,
        tolerated_meanwhile: Option<u32> }
    format::report::night::NightStep { wave: u32, vm: String, from: String, to: String, way: &'static str,
        why: Option<&'static str>, back: bool, start_seconds: format::report::Number,
        end_seconds: format::report::Number, downtime_seconds: format::report::Number, sent_mib: format::report::Number
        }
    format::report::night::Tried { at_once: u32, total_seconds: format::report::Number, saved_moves: u32 }
    format::report::night::WaveOfHosts { hosts: Vec<String>, tolerated_meanwhile: Option<u32>,
        other_may_fail: Option<bool>, proof: &'static str, reason: Option<format::report::Impossible>,
        breaks_anti_affinity: bool }
    format::report::outage::Derivation { title: String, result: String, formula: String,
        inputs: Vec<format::report::outage::DerivationInput>, source: String }
    format::report::outage::DerivationInput { name: String, value: String, origin: String }
    format::report::outage::DetectionTimes { silence_seconds: format::report::Number,
        decision_seconds: format::report::Number, fencing_seconds: format::report::Number,
        total_seconds: format::report::Number, total_band: format::report::bands::Band,
        waiting_seconds: format::report::Number, isolated_host_seconds: Option<format::report::Number>,
        formula: format::report::outage::Derivation }
    format::report::outage::DomainLoss { domain: String, hosts: Vec<String>, restarts: format::report::outage::Restarts
        }
    format::report::outage::HostLoss { host: String, restarts: format::report::outage::Restarts }
    format::report::outage::PriorityTimes { priority: &'static str, vms: u32, first_seconds: format::report::Number,
        median_seconds: format::report::Number, last_seconds: format::report::Number,
        first_band: format::report::bands::Band, median_band: format::report::bands::Band,
        last_band: format::report::bands::Band }
    format::report::outage::RestartTime { vm: String, host: String, priority: &'static str,
        begins_seconds: format::report::Number, answers_seconds: format::report::Number,
        answers_band: format::report::bands::Band }
    format::report::outage::Restarts { verdict: &'static str, priorities: Vec<format::report::outage::PriorityTimes>,
        restarts: Vec<format::report::outage::RestartTime>, left_over: Vec<String>, shed: Vec<String>,
        not_restarted: Vec<String>, never_starts: Option<&'static str>, predicted: _ }
    format::report::outage::YearByMethod { method: &'static str, unknown_because: Option<&'static str>,
        planned_seconds: Option<format::report::Number>, unplanned_seconds: Option<format::report::Number>,
        availability_percent: Option<f64>, nines: Option<f64>, planned_band: Option<format::report::bands::Band>,
        unplanned_band: Option<format::report::bands::Band>, availability_low_percent: Option<f64>,
        availability_high_percent: Option<f64>, nines_low: Option<f64>, nines_high: Option<f64>,
        cluster_band: Option<format::report::bands::Band>, guest_patches_band: Option<format::report::bands::Band>,
        guest_crashes_band: Option<format::report::bands::Band>, formulas: Vec<format::report::outage::Derivation> }
    format::report::placement::Headroom { vm: format::report::placement::VmSize, at_least: u32, at_most: u32,
        all_present_fit: bool, reason: Option<format::report::Impossible>,
        platform_limit: Option<format::report::placement::PlatformLimit>, with_restart_check: Option<u32> }
    format::report::placement::PlatformLimit { kind: &'static str, text: String }
    format::report::placement::VmSize { memory_mib: format::report::Number, vcpus: u32 }
    format::report::rules::FigureTable { caption: String, heads: Vec<String>, rows: Vec<Vec<String>> }
    format::report::rules::RuleResult { key: &'static str, name: &'static str, of_this_platform: bool, says: &'static
        str, yes_up_to: Option<u32>, judgement: &'static str, why: Option<String>,
        figures: Vec<format::report::rules::FigureTable>, assumptions: Vec<&'static str>, guarantee: &'static str,
        source: &'static str }
    format::settings::Chooser { options: Vec<(String, String)>, chosen: String, can_find: bool, note: String }
    format::settings::Fieldset { title: &'static str, inputs: Vec<format::settings::Input>, is_about_vms: bool }
    format::settings::Form { parts: Vec<format::settings::Fieldset>, chooser: Option<format::settings::Chooser> }
    format::settings::Input { name: &'static str, label: &'static str, hint: &'static str, choices: Vec<(&'static str,
        &'static str)>, value: String, default: String, origin: Option<settings::Origin>, differs: bool,
        problem: Option<Problem> }
    format::settings::NextForm { plan: Plan, form: format::settings::Form, is_about_others: bool, groups: Vec<usize>,
        is_refused: bool }
    [Document] format::sizing::Sizing<Document> { format: &'static str, version: u32, headline: String, vms: u32,
        memory_mib: format::report::Number, vcpus: format::report::Number, tolerate: u32,
        results: Vec<format::sizing::SizingResult<Document>>, assumptions: Vec<String> }
    format::sizing::SizingHost { memory_mib: u32, cores: u32 }
    format::sizing::SizingOptions { hosts: Vec<format::sizing::SizingHost>, platforms: Vec<String>,
        tolerate: Option<u32>, growth_percent: Option<f64>, years: Option<u32>, max_utilization_percent: Option<f64> }
    [Document] format::sizing::SizingResult<Document> { platform: format::report::Platform,
        host_memory_mib: format::report::Number, host_cores: u32, hosts: Option<u32>, clusters: Option<u32>,
        limited_by: Option<&'static str>, one_fewer: Option<String>,
        memory_utilization_percent: Option<format::report::Number>, vcpus_per_core: Option<format::report::Number>,
        licensed_cores: Option<format::report::Number>, scheduler: Option<&'static str>, needs_witness: bool,
        plans: Vec<Document>, problem: Option<format::report::Problem> }
    format::wire::Answer { is_link: bool, outcome: Result<format::wire::Arrived, format::wire::Refusal> }
    format::wire::Arrived { plan: Plan, kind: String, remarks: Vec<String> }
    format::wire::Refusal { cause: String, action: String }
    migration::Detection { silence: settings::Setting<Duration>, wait: settings::Setting<Duration>,
        decision: model::platform::Fact<Duration>, fencing: model::platform::Fact<Duration>,
        spread: model::platform::Fact<[Duration; 2]>, isolation: model::platform::Fact<model::platform::Isolation>,
        waited: Duration, interval: Option<Duration> }
    migration::Environment { network: migration::NetworkInForce, storage: migration::StorageInForce, platform: &'static
        model::Platform, detection: Duration, is_replicated: bool, replication: settings::Setting<Duration> }
    migration::GuestFailover { detection: migration::band::Range, application: migration::band::Range }
    migration::NetworkInForce { link_speed: settings::Setting<units::BitRate>, links: settings::Setting<u32>,
        mtu: settings::Setting<u32>, share: settings::Setting<units::Percent>, concurrent: settings::Setting<u32>,
        vm_ports: settings::Setting<Option<u32>>, vlan: settings::Setting<bool>,
        transport: settings::Setting<model::Transport>, streams: settings::Setting<u32>,
        stream_limit: settings::Setting<Option<units::BitRate>>,
        bandwidth_cap: settings::Setting<Option<units::ByteRate>>, compression_ratio: settings::Setting<units::Percent>,
        compression_speed: settings::Setting<units::ByteRate>, delta_ratio: settings::Setting<units::Percent>,
        method: settings::Setting<model::MigrationMethod>, downtime_limit: settings::Setting<Option<Duration>>,
        slows_guest: settings::Setting<bool>, setup: settings::Setting<Duration>, resume: settings::Setting<Duration>,
        changeover: settings::Setting<Duration>, guest_tick: settings::Setting<Duration>,
        empty_page: settings::Setting<u32>, site_round_trip: settings::Setting<Option<Duration>>,
        site_speed: settings::Setting<Option<units::BitRate>> }
    migration::Outage { detection: Duration, start_up: Duration, boot: Duration }
    migration::Point { memory: Memory, link_speed: units::BitRate, live: Option<migration::Outcome>,
        quick: Result<migration::Quick, migration::Obstacle> }
    migration::Quick { state: Memory, write: Duration, read: Duration, fixed: Duration }
    migration::StorageInForce { write: settings::Setting<units::ByteRate>, read: settings::Setting<units::ByteRate>,
        drive_letter_per_vm: settings::Setting<bool>, written: settings::Setting<units::ByteRate> }
    migration::VmInputs { assigned: Memory, in_use: Memory, writer: migration::dirtying::Writer, boot: Duration,
        restarts: bool, restarts_to_move: bool, is_bound: bool, rest: Option<migration::precopy::Rest>,
        disks: migration::disks::VmDisks }
    migration::VmTimes { quick: Result<migration::Quick, migration::Obstacle>, live: Option<migration::Outcome>,
        unplanned: Result<migration::Outage, migration::StaysDown> }
    migration::band::Away { live: Option<migration::band::Band>, quick: Option<migration::band::Range>,
        outage: migration::band::Range }
    migration::band::Band { total: migration::band::Range, downtime: migration::band::Range }
    migration::band::Range { low: Duration, likely: Duration, high: Option<Duration> }
    migration::dirtying::Writer { pattern: model::WritePattern, rate: units::ByteRate, working_set: Memory }
    migration::disks::DiskCopy { data: Option<units::DiskSpace>, write_rate: units::ByteRate,
        replica_age: Option<Duration>, network: units::ByteRate, storage: units::ByteRate }
    migration::disks::VmDisks { are_local: bool, have_replica: bool, data: Option<units::DiskSpace>,
        write_rate: units::ByteRate }
    migration::estimate::LinkResult { speed: units::BitRate, live: Option<migration::band::Band> }
    migration::estimate::RequiredLink { likely: Option<units::BitRate>, whole_range: Option<units::BitRate>,
        with_downtime_limit: Option<(Duration, units::BitRate)>, with_streams: Option<(u32, units::BitRate)> }
    migration::estimate::Scenario { vm: VmGroup, inputs: migration::VmInputs,
        disk_copy: Option<migration::disks::DiskCopy>, times: migration::VmTimes, ranges: migration::band::Away,
        matters_most: Option<ranges::Unsure>, helps: Vec<migration::help::Change>,
        links: Vec<migration::estimate::LinkResult>, required_link: Option<migration::estimate::RequiredLink> }
    migration::learned::Learned { rate: Option<units::ByteRate>, setup: Option<Duration>, resume: Option<Duration>,
        in_use: Vec<(String, Memory)> }
    migration::learned::Logged { vm: String, memory: Option<Memory>, sent: Option<Memory>, copying: Option<Duration>,
        total: Option<Duration>, downtime: Option<Duration>, setup: Option<Duration> }
    migration::precopy::Migration { in_use: Memory, assigned: Memory, writer: migration::dirtying::Writer,
        goodput: units::ByteRate, final_goodput: units::ByteRate, rule: model::platform::StopRule,
        fixed: model::platform::LiveFixed, passes: model::platform::MigrationLoop, method: model::MigrationMethod,
        compression: units::Percent, delta_ratio: units::Percent, tick: Option<Duration>,
        rises: Option<model::platform::Rising>, rest: Option<migration::precopy::Rest>, zero_page: Duration }
    migration::precopy::Remedy { goodput: Option<units::ByteRate>, downtime_limit: Option<Duration> }
    migration::precopy::Rest { usual: units::Percent, of_slice: Option<units::Percent> }
    migration::precopy::Round { sent: Memory, time: Duration, left: Memory }
    migration::precopy::Stall { reason: migration::precopy::StallReason }
    migration::precopy::Times { rounds: u32, total: Duration, downtime: Duration, source_total: Duration,
        source_downtime: Duration, sent: Memory, rest: Memory }
    migration::schedule::HostSchedule { wave: migration::schedule::Wave, schedule: migration::schedule::Schedule }
    migration::schedule::Lane { host: cluster::HostIndex, wave: u32, start: Duration, empty: Duration,
        patched: Duration, refilled: Duration }
    migration::schedule::Limits { at_once: u32, each_way: bool, prepares_ahead: bool, origin: settings::Origin,
        repair: Duration }
    migration::schedule::PatchNight { waves: Vec<migration::schedule::Wave>, hosts_at_once: u32, are_fewest: bool,
        schedule: migration::schedule::Schedule, by_concurrency: Vec<migration::schedule::Trial>,
        limits: migration::schedule::Limits }
    migration::schedule::Schedule { at_once: u32, steps: Vec<migration::schedule::Step>,
        lanes: Vec<migration::schedule::Lane>, total: Duration }
    migration::schedule::ServiceOutage { service: usize, hosts: Vec<cluster::HostIndex>, vms: Vec<cluster::VmIndex> }
    migration::schedule::Step { wave: u32, vm: cluster::VmIndex, unit: cluster::UnitIndex, from: cluster::HostIndex,
        to: cluster::HostIndex, way: migration::schedule::Way, back: bool, start: Duration, end: Duration,
        held: [Duration; 2], downtime: Duration, bytes: u64 }
    migration::schedule::Stuck { host: cluster::HostIndex, patched: usize, left: Vec<cluster::UnitIndex> }
    migration::schedule::Trial { at_once: u32, total: Duration, saved: u32 }
    migration::schedule::Wave { hosts: Vec<cluster::HostIndex>, placement: capacity::Placement,
        down: Vec<(cluster::UnitIndex, migration::schedule::WhyDown)>, tolerates: Option<u32>,
        doubt: Option<migration::schedule::Doubt>, breaks_soft_rules: bool }
    migration::schedule::bands::Bands { total: migration::band::Range, emptying: Vec<migration::band::Range>,
        downtime: Vec<migration::band::Range>, fall_back: Vec<cluster::VmIndex>, live_at_best: Vec<cluster::VmIndex> }
    migration::stop_rules::KnownRule { name: &'static str, passes: model::platform::MigrationLoop,
        rule: model::platform::StopRule, rises: model::platform::Rising, patience: Option<(Duration, u64)>,
        source: &'static str, verified: bool }
    migration::workload::Profile { id: model::WorkloadProfile, name: &'static str, pattern: model::WritePattern,
        dirty_rate: model::platform::Fact<units::ByteRate>, working_set: model::platform::Fact<units::Percent>,
        boot: model::platform::Fact<Duration> }
    migration::workload::WorkloadInForce { pattern: model::WritePattern, dirty_rate: settings::Setting<units::ByteRate>,
        working_set: settings::Setting<Memory>, boot: settings::Setting<Duration> }
    model::Costs { currency: Option<String>, outage_hour: Option<u32>, years_of_use: Option<u32>,
        processors: Option<u32>, core_year: Option<u32>, standard: Option<u32>, datacenter: Option<u32>,
        windows_vms: Option<u32>, host_watts: Option<u32>, megawatt_hour: Option<u32> }
    model::Disk { pool: String, size: units::DiskSpace, used: Option<units::DiskSpace> }
    model::FailoverPolicy { tolerate: Option<u32>, vcpus_per_core: Option<units::CpuRatio>,
        memory_reserve: Option<units::Percent>, memory_overcommit: Option<units::Percent>,
        dynamic_memory: Option<model::DynamicMemoryCount>, vm_overhead: Option<model::VmOverhead>,
        count_stopped: Option<bool>, anti_affinity_is_hard: Option<bool>, vms_per_host: Option<u32>,
        failure_order: Option<cluster::FailureOrder>, after_failure: Option<cluster::AfterFailure>,
        failure_unit: Option<model::FailureUnit>, shed: Option<model::Shed>, search_budget: Option<model::SearchBudget>,
        quorum: Option<model::QuorumRule>, witness: Option<model::Witness>, witness_place: Option<model::WitnessPlace>,
        target: Option<units::Percent>, processor_compatibility: Option<bool>, ha_enabled: Option<bool>,
        scheduler: Option<model::Scheduler>, memory_basis: Option<model::MemoryBasis>, two_node: Option<bool>,
        manager: Option<model::ClusterManager> }
    model::ImportNote { check: model::CheckKind, result: model::NoteResult, code: Option<u32>, text: Option<String> }
    model::MigrationNetwork { link_speed: Option<units::BitRate>, links: Option<u32>, mtu: Option<u32>,
        share: Option<units::Percent>, concurrent: Option<u32>, vm_ports: Option<u32>, vlan: Option<bool>,
        transport: Option<model::Transport>, streams: Option<u32>, stream_limit: Option<units::BitRate>,
        bandwidth_cap: Option<units::ByteRate>, compression_ratio: Option<units::Percent>,
        compression_speed: Option<units::ByteRate>, delta_ratio: Option<units::Percent>,
        method: Option<model::MigrationMethod>, downtime_limit: Option<Duration>, slows_guest: Option<bool>,
        setup: Option<Duration>, resume: Option<Duration>, changeover: Option<Duration>, guest_tick: Option<Duration>,
        empty_page: Option<u32>, site_round_trip: Option<Duration>, site_speed: Option<units::BitRate>,
        ports: Vec<model::Ports> }
    ['a] model::Numbering<'a> { stem: &'a str, width: usize, first: u64 }
    model::Operations { patches_per_year: Option<u32>, patch_minutes: Option<u32>, hosts_at_once: Option<u32>,
        host_mtbf_hours: Option<u32>, repair_hours: Option<u32>, starts_at_once: Option<u32>,
        boot_storage_share: Option<units::Percent>, boot_read: Option<Memory>, storage_read: Option<units::ByteRate>,
        cross_subnet: Option<bool>, application_seconds: Option<u32>, resiliency: Option<model::Resiliency>,
        resiliency_seconds: Option<u32>, guest_patches_per_year: Option<u32>, guest_patch_minutes: Option<u32>,
        guest_mtbf_hours: Option<u32>, load_balancer_seconds: Option<u32>, detection_seconds: Option<u32> }
    model::PlacementRule { name: String, kind: model::RuleKind, hard: Option<bool>, by: model::FailureUnit }
    model::Platform { id: PlatformId, key: &'static str, name: &'static str, family: &'static str, since: u32,
        move_tool: model::platform::MoveTool, host_reserve: model::platform::Fact<model::platform::HostReserve>,
        max_host_reserve: Option<Memory>, vm_overhead: model::platform::Fact<model::platform::OverheadFormula>,
        least_free: model::platform::Fact<Memory>, vcpus_per_core: model::platform::Fact<Option<units::CpuRatio>>,
        vcpus_need_processors: model::platform::Fact<bool>, anti_affinity_is_hard: model::platform::Fact<bool>,
        quorum: model::platform::Fact<model::QuorumRule>, uses_corosync: bool,
        only_hosts_in_service_vote: model::platform::Fact<bool>, witness_always_votes: model::platform::Fact<bool>,
        witness: model::platform::Fact<model::Witness>, witnesses: &'static [model::Witness], storages: &'static
        [model::StorageKind], implied_storage: Option<model::platform::Fact<model::StorageKind>>, shared_disks: &'static
        [model::SharedDisk], hosts_per_cluster: model::platform::Fact<Option<u32>>,
        other_kinds: Option<model::platform::OtherKinds>, vms_per_host: model::platform::Fact<Option<u32>>,
        vms_per_cluster: model::platform::Fact<Option<u32>>,
        licensed_cores: model::platform::Fact<model::platform::LicensedCores>,
        drive_letters: model::platform::Fact<Option<u32>>, live_migration: model::platform::Fact<bool>,
        stop_rule: model::platform::Fact<model::platform::StopRule>,
        migration_loop: model::platform::Fact<model::platform::MigrationLoop>,
        streams: model::platform::Fact<model::platform::Streams>,
        stream_limit: model::platform::Fact<Option<units::BitRate>>, stream_ends: model::platform::Fact<[units::BitRate;
        2]>, tunnel: model::platform::Fact<model::platform::Tunnel>, concurrent_migrations: model::platform::Fact<u32>,
        bandwidth_cap: Option<model::platform::Fact<units::ByteRate>>,
        migration_share: model::platform::Fact<units::Percent>, smb_share: model::platform::Fact<units::Percent>,
        compression: model::platform::Fact<units::Percent>, memory_in_use: model::platform::Fact<units::Percent>,
        storage: model::platform::Fact<units::ByteRate>,
        limit_rises: model::platform::Fact<Option<model::platform::Rising>>,
        live_fixed: model::platform::Fact<model::platform::LiveFixed>,
        longest_fixed: model::platform::Fact<model::platform::LiveFixed>,
        saved_state: model::platform::Fact<model::platform::SavedState>, quick_fixed: model::platform::Fact<Duration>,
        failover: &'static model::platform::Failover, sizes: &'static model::platform::Sizes, details: &'static
        model::platform::Details }
    model::Pool { name: String, kind: Option<model::StorageKind>, protection: Option<model::Protection>,
        drives: Option<u32>, drive_size: Option<units::DiskSpace>, hosts: Vec<String>, usable: Option<units::DiskSpace>,
        fill: Option<units::Percent>, apart: Option<model::FailureUnit>, place: Option<model::WitnessPlace> }
    model::Ports { roles: Vec<model::PortRole>, count: u32, speed: Option<units::BitRate>, team: Option<model::Team>,
        has_rdma: bool, has_sr_iov: bool }
    model::ProbeVm { memory: Memory, vcpus: u32 }
    model::Readiness { met: Vec<String>, missing: Vec<String>, accepted: Vec<String> }
    model::Service { name: String, vms: Vec<String>, needed: Option<u32>, takeover: Option<model::Takeover>,
        elsewhere: Option<u32>, shared_disk: Option<model::SharedDisk>, is_monitored: Option<bool>,
        replica_seconds: Option<u32>, outage_hour: Option<u32>, changed_gigabytes: Option<u32>, physical: Option<u32>,
        has_witness: Option<bool>, keeps_data: Option<bool>, knows_clusters: Option<bool> }
    model::SharedStorage { name: Option<String>, write: Option<units::ByteRate>, read: Option<units::ByteRate>,
        drive_letter_per_vm: Option<bool>, kind: Option<model::StorageKind>, protection: Option<model::Protection>,
        drives: Option<u32>, drive_size: Option<units::DiskSpace>, raw: Option<units::DiskSpace>,
        cache: Option<units::DiskSpace>, usable: Option<units::DiskSpace>, fill: Option<units::Percent>,
        apart: Option<model::FailureUnit>, place: Option<model::WitnessPlace>, written: Option<units::ByteRate>,
        replication_seconds: Option<u32> }
    model::Workload { profile: model::WorkloadProfile, dirty_rate: Option<units::ByteRate>, working_set: Option<Memory>,
        pattern: Option<model::WritePattern>, boot_seconds: Option<u32> }
    model::platform::Arrival { command: &'static str, source: &'static str }
    model::platform::Details { migration_methods: model::platform::Fact<&'static str>,
        restart_priorities: model::platform::Fact<&'static str>, counted_vms: model::platform::Fact<&'static str> }
    [T] model::platform::Fact<T> { value: T, source: &'static str, verified: bool }
    model::platform::Failover { heartbeats: model::platform::Fact<model::platform::Heartbeats>,
        across_subnets: model::platform::Fact<Option<model::platform::Heartbeats>>, token_coefficient: Option<Duration>,
        decision: model::platform::Fact<Duration>, fencing: model::platform::Fact<Duration>,
        spread: model::platform::Fact<[Duration; 2]>, resiliency: model::platform::Fact<model::Resiliency>,
        resiliency_seconds: model::platform::Fact<u32>, isolation: model::platform::Fact<model::platform::Isolation>,
        starts_at_once: model::platform::Fact<u32>, guest_detection: model::platform::Fact<Duration>,
        guest_silence: model::platform::Fact<Duration>, drains_low_by_quick: model::platform::Fact<bool>,
        limits_each_way: model::platform::Fact<bool>, prepares_ahead: model::platform::Fact<bool>,
        slow_links: model::platform::Fact<Option<(units::BitRate, u32)>> }
    model::platform::Heartbeats { interval: Option<Duration>, silence: Duration }
    model::platform::LicensedCores { each_processor: u32, in_all: u32 }
    model::platform::LiveFixed { setup: Duration, resume: Duration }
    model::platform::OtherKinds { two_zones: u32, on_san: u32 }
    model::platform::Rising { steps: model::platform::Steps, each: model::platform::Each }
    model::platform::RunningVcpus { most: u32, each_processor: Option<u32> }
    model::platform::Sizes { logical_processors: model::platform::Fact<Option<u32>>,
        host_memory: model::platform::Fact<Option<Memory>>,
        running_vcpus: model::platform::Fact<Option<model::platform::RunningVcpus>>,
        vcpus_per_vm: model::platform::Fact<Option<u32>>, memory_per_vm: model::platform::Fact<Option<Memory>> }
    model::platform::StopRule { remaining_fits: Option<Duration>, remaining_pages: Option<u32>, rounds: Option<u32>,
        sent_times_memory: Option<u32>, slows_guest: bool }
    model::platform::Tunnel { usual: units::BitRate, ends: [units::BitRate; 2] }
    outage::Class { priority: cluster::Priority, vms: u32, first: migration::band::Range,
        median: migration::band::Range, last: migration::band::Range }
    outage::Habits { patches_per_year: settings::Setting<u32>, patch_minutes: settings::Setting<u32>,
        hosts_at_once: settings::Setting<Option<u32>>, host_mtbf_hours: settings::Setting<u32>,
        repair_hours: settings::Setting<u32>, cross_subnet: settings::Setting<bool>,
        application_seconds: settings::Setting<u32> }
    outage::OperationsInForce { patches_per_year: settings::Setting<u32>, patch_minutes: settings::Setting<u32>,
        hosts_at_once: settings::Setting<Option<u32>>, host_mtbf_hours: settings::Setting<u32>,
        repair_hours: settings::Setting<u32>, starts_at_once: settings::Setting<u32>,
        boot_storage_share: settings::Setting<units::Percent>, boot_read: settings::Setting<Memory>,
        storage_read: settings::Setting<units::ByteRate>, host_read: settings::Setting<units::ByteRate>,
        cross_subnet: settings::Setting<bool>, application_seconds: settings::Setting<u32>,
        resiliency: settings::Setting<model::Resiliency>, resiliency_seconds: settings::Setting<u32>,
        guest_patches_per_year: settings::Setting<u32>, guest_patch_minutes: settings::Setting<u32>,
        guest_mtbf_hours: settings::Setting<u32>, load_balancer_seconds: settings::Setting<u32>,
        detection_seconds: settings::Setting<Option<u32>> }
    outage::Restarted { vm: cluster::VmIndex, host: cluster::HostIndex, priority: cluster::Priority, begins: Duration,
        answers: Duration, earliest: Duration, latest: Duration }
    outage::Timeline { failed: cluster::FailureUnit, detection: migration::Detection,
        restarts: Result<Vec<outage::Restarted>, outage::storm::NeverStarts>, left_over: Vec<cluster::VmIndex>,
        shed: survival::ShedVms, standing: survival::ClusterHealth, verdict: Verdict,
        not_restarted: Vec<cluster::VmIndex>, predicted: Option<scheduler::Prediction> }
    outage::availability::MethodYear { method: outage::availability::Method, planned: migration::band::Range,
        unplanned: migration::band::Range, cluster: migration::band::Range, guest_patches: migration::band::Range,
        guest_crashes: migration::band::Range, formulas: [base::explain::Explanation; 2] }
    outage::availability::Year { methods: Vec<(outage::availability::Method, Result<outage::availability::MethodYear,
        outage::availability::NoYear>)>, units: u32, tolerated: Option<u32>, beyond: Option<f64>,
        beyond_between: Option<(f64, f64)>, formula: base::explain::Explanation,
        mean_restart: Option<migration::band::Range> }
    outage::service::Alternative { takeover: model::Takeover, replica_seconds: Option<u32>,
        times: outage::service::Times, site: outage::service::SiteLoss }
    outage::service::ServiceAnswer { nodes: u32, needed: u32, settings: settings::service::ServiceInForce,
        has_wrong_disk: bool, goes_on_after: u32, stops_with: Option<String>, is_placed: bool,
        times: Option<outage::service::Times>, others: Vec<outage::service::Alternative>,
        site: outage::service::SiteLoss, needs_third_place: Option<survival::ClusterHealth>, needs_witness: bool }
    outage::service::Times { guest_patch: migration::band::Range, guest_crash: migration::band::Range,
        host_patch: migration::band::Range, stops_for_patch: bool, host_failure: Result<migration::band::Range,
        outage::storm::NeverStarts>, year: migration::band::Range }
    outage::storm::Boot { host: usize, alone: Duration }
    outage::storm::Shared { at_once: u32, start_up: Duration, cores: Vec<u32>, storage_share: f64, read: f64,
        host_read: units::ByteRate, storage_read: units::ByteRate }
    outage::storm::Started { begins: Duration, answers: Duration }
    packing::Assignment { kind: cluster::KindIndex, host: cluster::HostIndex, count: u32 }
    packing::Batch { kind: cluster::KindIndex, count: u32 }
    packing::Packing { puts: Vec<packing::Assignment>, left_over: Vec<packing::Batch> }
    packing::bounds::Shortage { dimension: cluster::Dimension, missing: i64, host: cluster::HostIndex }
    packing::budget::Usage { steps: u64, limit: u64 }
    packing::portfolio::Portfolio { need: packing::Need, weights: packing::Weights, ranks: packing::Ranks }
    packing::prices::PriceProof { kinds: Vec<packing::prices::PricedKind>, classes: Vec<packing::prices::PricedClass>,
        needed: i128, possible: i128, unit: i128 }
    packing::prices::PricedClass { hosts: Vec<cluster::HostIndex>, room: cluster::Size, most: i128,
        ground: packing::prices::Ground }
    packing::prices::PricedKind { kind: cluster::KindIndex, count: u32, points: i128 }
    placement::Headroom { at_least: u32, at_most: u32, limit: Option<placement::Refutation>, base_fits: bool,
        is_by_disks: bool, platform_limit: Option<cluster::PlatformLimit> }
    placement::Refutation { failed: Vec<cluster::HostIndex>, reason: packing::bounds::Reason }
    problem::Code { 0: u16 }
    ['a] proof::Question<'a> { cluster: &'a cluster::Cluster, more: i128, failed: &'a [cluster::HostIndex] }
    quorum::Quorum { voting: quorum::Voting }
    quorum::Voting { hosts: u32, rule: model::QuorumRule, witness: model::Witness }
    readiness::Check { code: &'static str, severity: readiness::Severity, title: &'static str, why: &'static str,
        remedy: &'static str, remedy_elsewhere: &'static str, source: &'static str, look: Option<readiness::Look> }
    readiness::Finding { level: readiness::Level, check: readiness::Check, state: readiness::State, found: String,
        place: Option<problem::Place> }
    readiness::Seen { state: readiness::State, found: String, place: Option<problem::Place> }
    report::HeadroomText { number: String, exact: bool, sentence: String, limit: Option<String> }
    report::PointTable { vms: Vec<[String; 5]>, hosts: Vec<[String; 4]>, totals: String, ground: String }
    report::VerdictText { summary: Summary, status: Status, headline: String, short_headline: Option<String>,
        detail: String, why: Option<String>, label: String, next: Option<String>, besides: Vec<String>,
        chips: Vec<report::levels::Chip> }
    report::blocks::Cell { text: String, between: String, tone: Option<Status> }
    report::blocks::Details { summary: String, blocks: Vec<report::blocks::Block> }
    report::blocks::Row { cells: Vec<report::blocks::Cell>, details: Option<report::blocks::Details>, explained: String,
        changed: Option<Box<Plan>>, input: Option<report::input::InputPlace> }
    report::blocks::Table { caption: String, heads: Vec<String>, rows: Vec<report::blocks::Row> }
    report::blocks::TextSection { headline: String, blocks: Vec<report::blocks::Block> }
    report::failure::FailureText { status: Status, sentence: String, why: Option<String>, room_made: Option<String>,
        not_restarted: Option<String> }
    report::fleet::Fleet { clusters: Vec<report::fleet::FleetCluster> }
    report::fleet::FleetCluster { name: String, status: Status, summary: Option<Summary>, verdict: String,
        survives: Option<u32>, headroom: String, reason: String, votes: Option<u32>, data: Option<u32>, host_count: u64,
        vm_count: u64, hosts: BTreeMap<String, Memory>, vms: BTreeMap<String, Memory>, contacts: BTreeMap<String,
        String> }
    report::levels::Chip { failures: u32, survived: chart::levels::Survived, counts: String, label: String }
    report::migration::estimate::Assumption { name: &'static str, value: String, origin: &'static str }
    report::moves::MoveRow { step: String, vm: String, from: String, to: String, time: String, downtime: String }
    report::moves::MovesText { status: Status, headline: String, why: Option<String>, times: Option<String>,
        notes: Vec<String>, rows: Vec<report::moves::MoveRow> }
    report::pairs::Matrix { already: Option<String>, hosts: Vec<(String, u32)>, rows: Vec<Vec<report::pairs::PairLoss>>,
        places: Vec<Range<usize>> }
    report::pairs::PairLoss { status: Status, missing: i64, sentence: String }
    report::placement::Move { vm: cluster::VmIndex, from: cluster::HostIndex, to: cluster::HostIndex }
    report::placement::PlacementRow { vm: String, host_now: String, host_planned: String, restarts_on: String }
    report::placement::PlacementText { status: Status, sentence: String, spares: Option<String>, moves: Option<String> }
    report::platform::FactText { subject: &'static str, value: String, source: &'static str, verified: bool }
    report::predicted::PredictedText { status: Status, sentence: String }
    report::restarts::RestartRow { lost: String, vm: String, ran_on: String, runs_on: String, what: &'static str }
    report::settings::SettingText { subject: &'static str, value: String, origin: String }
    report::summary::Section { title: &'static str, blocks: Vec<report::blocks::Block> }
    report::utilization::Utilization { needed_kib: i64, available_kib: i64 }
    rules::Compared { rule: &'static rules::Rule, answer: rules::RuleAnswer, proved: Verdict, proof: rules::Proof,
        agreement: rules::Agreement, why: Option<rules::Why>, stranding_order: Option<scheduler::Prediction> }
    rules::FigureTable { caption: &'static str, heads: &'static [&'static str], rows: Vec<Vec<rules::Figure>> }
    rules::Proof { survived: Option<u32>, refuted: Option<u32> }
    rules::Rule { key: &'static str, name: &'static str, platforms: &'static [PlatformId], assumptions: &'static
        [&'static str], guarantee: rules::Guarantee, source: &'static str }
    rules::RuleAnswer { says: rules::Says, largest: Option<u32>, loss: Vec<cluster::HostIndex>,
        figures: Vec<rules::FigureTable> }
    rules::RuleOptions { slot_cpu_cap: Option<units::Megahertz>, slot_memory_cap: Option<Memory>,
        least_cpu: units::Megahertz, least_memory: Memory, reserved: Option<units::Percent>,
        degradation: units::Percent, scvmm_overhead: Option<Memory> }
    scheduler::Effective { scheduler: model::Scheduler, is_stated: bool }
    scheduler::Overcommit { host: cluster::HostIndex, vm: cluster::VmIndex, excess_kib: i64 }
    scheduler::Prediction { failed: Vec<cluster::HostIndex>, kind: scheduler::PredictionKind, is_exact: bool,
        restarts: Vec<(cluster::VmIndex, Option<cluster::HostIndex>)>, displaced: Vec<(cluster::VmIndex,
        Option<cluster::HostIndex>)>, overcommitted: Vec<scheduler::Overcommit>, stranded: Vec<cluster::VmIndex>,
        shortfall: Option<scheduler::Stranded> }
    scheduler::Preference { vm: cluster::VmIndex, home: cluster::HostIndex, restart: cluster::HostIndex }
    scheduler::Preferences { list: Vec<scheduler::Preference>, unresolved: Vec<cluster::HostIndex> }
    scheduler::RestartCheck { state: scheduler::RestartState, evidence: scheduler::Evidence,
        finding: Option<scheduler::Prediction>, earlier: Vec<cluster::HostIndex> }
    scheduler::Simulator { effective: scheduler::Effective, admits_by_reservation: bool }
    scheduler::Stranded { dimension: cluster::Dimension, needed: i64, most_free: Option<i64> }
    settings::CostsInForce { years_of_use: settings::Setting<u32>, processors: settings::Setting<u32>,
        host_watts: settings::Setting<u32> }
    settings::PolicyInForce { tolerate: settings::Setting<u32>,
        vcpus_per_core: settings::Setting<Option<units::CpuRatio>>, memory_reserve: settings::Setting<units::Percent>,
        memory_overcommit: settings::Setting<units::Percent>,
        dynamic_memory: settings::Setting<model::DynamicMemoryCount>, vm_overhead: settings::Setting<model::VmOverhead>,
        count_stopped: settings::Setting<bool>, anti_affinity_is_hard: settings::Setting<bool>,
        vms_per_host: settings::Setting<Option<u32>>, failure_order: settings::Setting<cluster::FailureOrder>,
        after_failure: settings::Setting<cluster::AfterFailure>, failure_unit: settings::Setting<model::FailureUnit>,
        shed: settings::Setting<model::Shed>, search_budget: settings::Setting<model::SearchBudget>,
        quorum: settings::Setting<model::QuorumRule>, witness: settings::Setting<model::Witness>,
        ha_enabled: settings::Setting<bool>, memory_basis: settings::Setting<model::MemoryBasis> }
    [T] settings::Setting<T> { value: T, origin: settings::Origin }
    [Of: 'static] settings::fields::Field<Of> { path: &'static str, label: &'static str, help: &'static str,
        kind: settings::value::Kind, unit: &'static str, subject: &'static str, part: &'static str, is_on_page: bool,
        empty: &'static str, none: [&'static str; 2], null: &'static str, answers: [&'static str; 2],
        holder: base::form_text::Holder, is_required: bool, since: u32, least: Option<(u64, u16)>, most: Option<(u64,
        u16)> }
    settings::pool::PoolInForce { kind: settings::Setting<model::StorageKind>,
        protection: settings::Setting<model::Protection>, drives: settings::Setting<Option<u32>>,
        drive_size: settings::Setting<Option<units::DiskSpace>>, usable: settings::Setting<Option<units::DiskSpace>>,
        fill: settings::Setting<units::Percent>, apart: settings::Setting<model::FailureUnit> }
    settings::ports::GuestPorts { ports: u32, speed: Option<units::BitRate>, vms: u64 }
    settings::priors::Prior { input: ranges::Unsure, is_entered: bool, more_is_better: bool, least: f64, most: f64,
        source: &'static str, mark: settings::priors::Mark, setting: &'static str }
    settings::service::ServiceInForce { takeover: settings::Setting<model::Takeover>,
        needed: settings::Setting<Option<u32>>, elsewhere: settings::Setting<u32>,
        shared_disk: settings::Setting<model::SharedDisk>, replica_seconds: settings::Setting<Option<u32>> }
    settings::value::Word { key: &'static str, label: &'static str, phrase: &'static str, since: u32 }
    settings::workload::WorkloadInForce { pattern: settings::Setting<model::WritePattern>,
        dirty_rate: settings::Setting<units::ByteRate>, working_set: settings::Setting<Memory>,
        boot: settings::Setting<Duration> }
    sizing::Design { clusters: Vec<Plan>, limit: sizing::Limit, minimums: Vec<sizing::Minimum>,
        utilization: units::Percent, vcpus_per_core: units::CpuRatio, licensed_cores: u64,
        scheduler: Option<model::Scheduler>, needs_witness: bool }
    sizing::HostModel { memory: Memory, cores: u32 }
    sizing::Limit { hosts: u32, resource: sizing::Resource, reason: String, is_proved: bool }
    sizing::Minimum { resource: sizing::Resource, hosts: u64 }
    sizing::Request { hosts: Vec<sizing::HostModel>, platforms: Vec<PlatformId>, tolerate: Option<u32>,
        growth: units::Percent, years: u32, max_utilization: Option<units::Percent> }
    sizing::Sizing { vms: u64, memory: Memory, vcpus: u64, tolerate: u32, options: Vec<sizing::SizingOption>,
        assumptions: Vec<String> }
    sizing::SizingOption { platform: PlatformId, host: sizing::HostModel, design: Result<sizing::Design, Problem> }
    survival::ClusterHealth { votes: survival::Health, data: survival::Health }
    survival::FailingSet { hosts: Vec<cluster::HostIndex>, left_over: Vec<cluster::UnitIndex>, left_over_memory: i64,
        shortage: Option<packing::bounds::Shortage>, reason: Option<packing::bounds::Reason> }
    survival::LeftOver { lots: Vec<packing::Batch>, kind: cluster::KindIndex,
        shortage: Option<packing::bounds::Shortage>, puts: Vec<packing::Assignment> }
    survival::Level { failures: u32, sets: u64, tested: u64, survived: u64, failed: u64, verdict: Verdict,
        worst: Option<survival::FailingSet>, breaks_soft_exclusion: bool }
    ['a] survival::PlacementState<'a> { cluster: &'a cluster::Cluster, placement: Option<&'a capacity::Placement>,
        before: survival::situation::Places<'a>, after: survival::situation::Places<'a>,
        fixed: Option<survival::situation::Places<'a>>, restarting: Vec<Vec<packing::Batch>>,
        homeless: Vec<cluster::UnitIndex>, homeless_reason: Option<packing::bounds::Reason>, weights: packing::Weights,
        ranks: packing::Ranks }
    survival::QuorumAndStorage { quorum: survival::quorum::Quorum, data: Option<survival::storage::Data> }
    survival::Restarts { puts: Vec<packing::Assignment>, rearranged: bool, moved_as_restarted: bool,
        breaks_soft_exclusion: bool }
    survival::ShedVms { stay_down: Vec<cluster::VmIndex>, shut_down: Vec<cluster::VmIndex> }
    survival::quorum::Loss { hosts: u32, witness: bool }
    survival::quorum::Quorum { voting: survival::quorum::Voting, missing: survival::quorum::Loss }
    survival::quorum::Tally { all: u32, left: u32, is_of_pool: bool, is_two_node: bool }
    survival::quorum::Voting { hosts: u32, rule: model::QuorumRule, witness: model::Witness, witness_always_votes: bool
        }
    ['a] survival::situation::Places<'a> { obeyed: cluster::Rooms<'a>, ignored: Option<cluster::Rooms<'a>> }
    survival::storage::Data { pools: Vec<survival::storage::Pool> }
    survival::storage::Pool { storage: cluster::Storage }
    survival::storage::Scheme { pieces: u32, taken: u64, written: u64, tolerates: u32, places: u32 }
    validate::Checked { problems: Vec<Problem>, cluster: Option<cluster::Cluster>, policy: settings::PolicyInForce }
}

enums! {
    CheckState { Pass, Fail, Unconfirmed, Assumed, NotApplicable }
    PlatformId { HyperV2008, HyperV2008R2, HyperV2012, HyperV2012R2, HyperV2016, HyperV2019, HyperV2022, HyperV2025,
        AzureLocal, Vsphere6, Vsphere7, Vsphere8, Vsphere9, XenServer8, XcpNg, Proxmox, KvmPacemaker, NutanixAhv, Ganeti
        }
    Section { Details, Restarts, Moves, Advice, VendorRules, Schedule, Outage, Year; _ }
    Status { Ok, Tight, Broken, Unknown }
    SummaryStatus { NotSafe, Unconfirmed, Tight, Safe, NotApplicable }
    Verdict { Survives, Fails, Undecided }
    advice::moves::Advice { NotKnown { units: u32 }, Safe, Moves { 0: advice::moves::Moves }, Impossible {
        0: placement::Refutation }, NotFound { at_least: u32, proof: advice::moves::Proof } }
    advice::moves::MoveMethod { Live, Quick, Start, Restart, Unknown }
    advice::moves::Proof { Nothing, NotSafe, Mending, Room { unit: cluster::UnitIndex, places: u32 }, Tried {
        placements: u64 } }
    advice::next::Fix { EnableHa, ProtectVms, RestoreHosts { hosts: Vec<String>, vms: Vec<String> }, AwaitRebuild {
        0: Vec<String> }, CorrectFinding { 0: model::CheckKind }, SupplyInput { 0: model::CheckKind }, LimitCpu {
        0: units::CpuRatio }, AcceptCpuRatio { 0: units::CpuRatio }, SetScheduler { 0: model::Scheduler },
        InstallPreferences { 0: usize }; _ }
    advice::next::Lack { Rules, DiskSpace, Night, Danger { code: &'static str, title: &'static str, remedy: &'static str
        } }
    advice::next::Mend { HostsVote, LinkSpeed { 0: units::BitRate }, SharedDisk { 0: model::SharedDisk, 1: Vec<usize> },
        KeepApart { 0: Vec<usize> }, PatchSafely }
    advice::next::Step { Witness { kind: model::Witness, is_elsewhere: bool }, ThirdPlace, Return { 0: Vec<usize> },
        Move { 0: Box<advice::next::Moved> }, Protect { 0: model::Protection }, KeepCopiesApart { 0: model::FailureUnit
        }, StorageElsewhere { 0: Vec<usize> }, DataWitnessElsewhere, Settle { code: &'static str, remedy: &'static str
        }, Mend { 0: advice::next::Mend }, BuyLater { month: u32, bought: Vec<advice::next::Bought> }, Buy {
        0: Vec<advice::next::Bought> }, Enlarge { month: Option<u32>, pools: Vec<(usize, units::DiskSpace)> }, AddDrives
        { month: Option<u32>, pools: Vec<(usize, u32)> }, Lift { 0: assess::blocking_rules::VmRule } }
    advice::next::step::Cost { Setting, Moves, Work, Later, Purchase, Wish }
    advice::off::Obstacle { NoHost { 0: String }, Processor { 0: String }, AntiAffinity { 0: String }, Service {
        0: String }, Check { 0: Check } }
    advice::worth::Edition { Standard, Datacenter }
    analysis::Scope { Moves, Rules, Readiness, Maintenance, Outages; _ }
    assess::Basis { Given, Completed { 0: u32 }, Planned }
    assess::RestartLimit { Restart, Cpu, Placement; _ }
    assess::blocking_rules::VmRule { AntiAffinity { 0: String }, Affinity { 0: String }, PossibleOwners { 0: Vec<String>
        }, HostBound, CopiesOn, VmsPerHost }
    assess::variants::Count { Within { 0: units::Percent }, GivingBack }
    audit::Check { Holds, Wrong { 0: String }, TooLong }
    audit::Violation { NotPlaced { 0: cluster::UnitIndex }, Forbidden { 0: cluster::UnitIndex, 1: cluster::HostIndex },
        Overfull { 0: cluster::HostIndex, 1: cluster::Dimension }, Together { 0: cluster::HostIndex, 1: String }, Moved
        { 0: cluster::UnitIndex }, Apart { 0: cluster::UnitIndex }, NoStandIn { 0: cluster::HostIndex } }
    audit::schedule::Flaw { NotThere { 0: cluster::VmIndex, 1: cluster::HostIndex }, Forbidden { 0: cluster::VmIndex,
        1: cluster::HostIndex }, Times { 0: cluster::VmIndex }, Overfull { 0: cluster::HostIndex, 1: cluster::Dimension
        }, TooMany { 0: cluster::HostIndex }, TooFast { 0: cluster::HostIndex }, Together { 0: cluster::HostIndex,
        1: String }, NotBack { 0: cluster::VmIndex } }
    base::form_text::Holder { Host, Vm }
    capacity::Restart { Complete { 0: survival::Restarts }, Impossible { 0: survival::LeftOver,
        1: packing::bounds::Reason }, Undecided { 0: survival::LeftOver } }
    chart::bars::Tone { Huge, Large, Medium, Small, Restarted, Free, Kept, Limit, Divider, Work, Move, Wait, Good,
        Strict, Open, Bad, Empty, Grid, Line, Own, Point, Label, Inside, Together }
    chart::drawing::Shape { Area { x: f64, width: f64, y: f64, height: f64 }, Lines { 0: Vec<Vec<(f64, f64)>> }, Dot {
        0: f64, 1: f64 }, Text { x: f64, y: f64, aside: f64, text: String } }
    chart::hosts::BarState { Serving, Failed, Maintenance }
    chart::hosts::SizeClass { Huge, Large, Medium, Small }
    chart::levels::Survived { All, Some, None, Unknown }
    chart::reading::Direction { First, Next, Previous, Down, Up, Last }
    chart::runway::Room { Left { 0: u64 }, Undecided, Beyond { 0: u64 } }
    cluster::AfterFailure { RestartOnly, Rearrange }
    cluster::Ballot { Cast, Missing, None }
    cluster::Dimension { Memory, Vcpus, Megahertz, Vms, GpuParts }
    cluster::FailureOrder { AtOnce, OneAfterAnother }
    cluster::PlatformLimit { VmsPerCluster { 0: u32 }, DriveLetters { 0: u32 }, VcpusPerVm { 0: u32 }, MemoryPerVm {
        0: Memory }, VcpusPerHost { 0: u32 }; _ }
    cluster::Priority { High, Medium, Low, NoAutoStart }
    cluster::Stands { Elsewhere, In { 0: usize }, On { 0: usize, 1: cluster::HostIndex }, NotTold, Down }
    format::export::commands::Mode { Live, Quick, Stopped, Restarted, StartedAnew }
    format::import::Choice { Check { 0: String, 1: bool }, Either { 0: String, 1: bool }, One { 0: Vec<(String,
        String)>, 1: String }, Text { 0: String } }
    format::import::ClusterKind { Named, StandAlone, Unnamed }
    format::import::Content { Bytes { 0: Vec<u8> }, Sheets { 0: Vec<format::import::Sheet> }, Refused { 0: Problem } }
    format::import::Gathered { Plan { 0: Box<Opened> }, Sources { 0: format::import::Sources } }
    format::import::HostsFrom { Lists, Named, Present }
    format::import::Kind { Link, Document, Ganeti, HostList, VmList, HostAndVmLists }
    format::import::Wanted { Undecided, One { 0: String }, Together }
    format::plans::Kind { Stored, Fleet }
    format::report::Amount { MemoryMib { 0: format::report::Number }, Vcpus { 0: format::report::Number },
        CpuReservationMhz { 0: format::report::Number }, Vms { 0: format::report::Number }, GpuParts {
        0: format::report::Number } }
    format::report::Decided { Plan, Default }
    format::report::Effort { Interactive, Thorough }
    format::report::Live { Converged { total_seconds: format::report::Number, downtime_seconds: format::report::Number,
        rounds: u32, sent_mib: format::report::Number, rest_mib: format::report::Number }, Slowed {
        total_seconds: format::report::Number, downtime_seconds: format::report::Number, rounds: u32,
        sent_mib: format::report::Number, rest_mib: format::report::Number, guest_speed_percent: format::report::Number
        }, Forced { total_seconds: format::report::Number, downtime_seconds: format::report::Number, rounds: u32,
        sent_mib: format::report::Number, rest_mib: format::report::Number, limit: format::report::RoundLimit },
        PostCopy { total_seconds: format::report::Number, downtime_seconds: format::report::Number,
        sent_mib: format::report::Number, at_risk_seconds: format::report::Number }, DoesNotConverge {
        stall: format::report::StallCause, needed_megabytes_per_second: Option<format::report::Number>,
        needed_downtime_limit_seconds: Option<format::report::Number> } }
    format::report::MovesProof { NotSafe, Mending, Room { vm: String, places: u32 }, Tried {
        placements: format::report::Number } }
    format::report::PriceRow { Room { room: format::report::Amount, multiplier: String }, Count {
        room: format::report::Amount, q: i64, multiplier: String }, Exclusion { anti_affinity: String,
        multiplier: String } }
    format::report::ProblemPlace { Plan, Field { field: &'static str, label: &'static str }, Host { index: usize,
        name: Option<String>, field: &'static str, label: &'static str }, Vm { index: usize, name: Option<String>,
        field: &'static str, label: &'static str }, Pool { index: usize, name: Option<String>, field: &'static str,
        label: &'static str }, Service { index: usize, name: Option<String>, field: &'static str, label: &'static str },
        Row { row: usize }, Text }
    format::report::Reason { FitsNowhere { vm: Option<String>, shortage: Option<format::report::Shortage> }, Sum {
        needed: format::report::Amount, room: format::report::Amount, hosts: Option<Vec<String>> }, Exclusion {
        anti_affinity: String, members: u32, possible_hosts: u32 }, Prices { needed_points: format::report::Number,
        possible_points: format::report::Number, point_unit: String, sizes: Vec<format::report::PricedSize>,
        host_classes: Vec<format::report::PricedHosts> }, NoPlacement { steps: format::report::Number }, NoRestart {
        steps: format::report::Number }, Exhausted { steps: format::report::Number } }
    format::report::RoundLimit { Rounds { 0: u32 }, SentTimesMemory { 0: u32 }, RaisedDowntimeSeconds {
        0: format::report::Number }, StoppedFirst }
    format::report::StallCause { NoGoodput, ChangesFasterThanSent { changed_mib: format::report::Number,
        permitted_mib: format::report::Number }, TooSlow { rounds: u32, rest_mib: format::report::Number } }
    format::report::bands::Help { FasterLinks { from_gigabits_per_second: format::report::Number }, LongerDowntime {
        from_seconds: format::report::Number }, Compression { from_ratio_percent: format::report::Number }, SlowerGuest
        { to_percent: format::report::Number }, PostCopy { downtime_seconds: format::report::Number,
        at_risk_seconds: format::report::Number } }
    format::text::Item { Blank, Heading { 0: String }, Paragraph { depth: usize, label: Option<report::blocks::Cell>,
        text: String }, Table { depth: usize, heads: Vec<String>, rows: Vec<Vec<report::blocks::Cell>> }, Verbatim {
        0: String } }
    format::wire::Counted { Begins { 0: u32 }, Level { 0: survival::Level, 1: Option<Vec<cluster::HostIndex>> }, Refined
        { 0: assess::Refined } }
    migration::Obstacle { Write, Read, Bound }
    migration::Outcome { Converged { 0: migration::precopy::Times }, Slowed { times: migration::precopy::Times,
        speed: units::Percent }, Forced { times: migration::precopy::Times, limit: migration::precopy::Limit }, PostCopy
        { times: migration::precopy::Times, at_risk: Duration }, DoesNotConverge { 0: migration::precopy::Stall } }
    migration::StaysDown { NotRestarted, DoesNotRun, ClusterStops, ClusterMayStop, NoRoom, SomeNoRoom }
    migration::help::Change { FasterLinks { 0: units::BitRate }, LongerDowntime { 0: Duration }, Compression {
        0: units::Percent }, SlowerGuest { 0: units::Percent }, PostCopy { downtime: Duration, at_risk: Duration } }
    migration::precopy::Limit { Rounds { 0: u32 }, SentTimesMemory { 0: u32 }, Raised { 0: Duration }, StoppedFirst }
    migration::precopy::StallReason { NoGoodput, ChangesFasterThanSent { changed: Memory, permitted: Memory }, TooSlow {
        rounds: u32, rest: Memory } }
    migration::schedule::Doubt { Ground { 0: survival::Cause, 1: migration::schedule::Short }, Impossible {
        0: placement::Refutation }, OthersWouldMove, Undecided, NotSoundBefore }
    migration::schedule::Short { Stops, NoFurtherFailure, PlaceNotTold }
    migration::schedule::Way { Live, Quick { 0: migration::schedule::WhyQuick }, Stopped, ShutDown {
        0: migration::schedule::WhyDown } }
    migration::schedule::WhyDown { Bound, Unlike, NoRoom, CannotMove }
    migration::schedule::WhyQuick { Platform, LowPriority, NeverEnds, Restart }
    migration::stop_rules::Under { Ends { 0: migration::Outcome }, GivenUp { 0: migration::precopy::Times }, Never }
    model::CheckKind { Capacity, Restart, Quorum, Storage, Rules, Ha, Cpu, Inventory }
    model::ClusterManager { Pacemaker, KubeVirt, Ovirt, OpenStack, CloudStack, Other; _ }
    model::DynamicMemoryCount { Assigned, Startup, Maximum }
    model::FailureUnit { Host, FaultDomain, Site }
    model::HostState { InService, Maintenance, Offline }
    model::MemoryBasis { Configured, Consumed }
    model::MigrationMethod { PreCopy, PostCopy, PostCopyAfterPass, StopAndCopy }
    model::NoteResult { Read, NotExported, Unread, Failed }
    model::PortRole { Management, Heartbeat, Migration, Storage, Guests }
    model::Power { Running, Stopped }
    model::Protection { TwoCopies, ThreeCopies, FourCopies, SingleParity, DualParity, NestedMirror, NestedParity }
    model::QuorumRule { NotNeeded, Majority, Dynamic, DynamicWithPool, DiskOnly }
    model::Resiliency { AlwaysIsolate, IsolateOnSpecialHeartbeat }
    model::RuleKind { Affinity, AntiAffinity }
    model::Scheduler { PacemakerDefault, PacemakerBalanced, PacemakerUtilization, PacemakerMinimal, ProxmoxBasic,
        ProxmoxStatic, ProxmoxDynamic, Xapi, FewestGroups, Any; _ }
    model::SearchBudget { Short, Usual, Long }
    model::SharedDisk { NotTold, None, Iscsi, FibreChannel, Smb, SharedVhdx, VhdSet, PassThrough }
    model::Shed { Nothing, Low, LowAndMedium }
    model::StorageKind { NotTold, External, StorageSpacesDirect, VsanOriginal, VsanExpress, Ceph, Nutanix, Replicated }
    model::Takeover { HostCluster, GuestCluster, LoadBalancer, Nothing }
    model::Team { None, SwitchEmbedded, Lbfo, Bond }
    model::Transport { Tcp, Smb, Rdma, Tunnel }
    model::VmMemory { Static { 0: Memory }, Dynamic { startup: Memory, minimum: Memory, maximum: Memory,
        assigned: Option<Memory> } }
    model::VmOverhead { Formula, Fixed { 0: Memory } }
    model::Witness { None, Disk, FileShare, Cloud, QuorumDevice }
    model::WitnessPlace { Elsewhere, FaultDomain { 0: String } }
    model::WorkloadProfile { Idle, General, FileServer, DatabaseRead, DatabaseWrite, Cache }
    model::WritePattern { Sequential, Random, Skewed }
    model::platform::Each { Stall, Time { 0: Duration }, Passes { 0: u32 }, ForGib { 0: Duration, 1: u64 } }
    model::platform::HostReserve { None, Fixed { 0: Memory }, BasePlusEachGib { base: Memory, each_gib: Memory },
        ShareAtLeast { percent: u64, least: Memory } }
    model::platform::Isolation { AsIfDead, After { 0: Duration }, Waits, KeepRunning }
    model::platform::MigrationLoop { Rounds, Windows }
    model::platform::MoveTool { ClusterExe, FirstPowerShell, PowerShell, PowerCli, Xe, Proxmox, Libvirt, Nutanix, Ganeti
        }
    model::platform::OverheadFormula { None, FirstGibAndEachFurther { first: Memory, further: Memory }, Vsphere65Table,
        XapiHvm }
    model::platform::SavedState { Assigned, InUse }
    model::platform::Steps { Listed { 0: &'static [u64] }, Doubled }
    model::platform::Streams { Fixed { 0: u32 }, EachLink }
    outage::availability::Method { Alone, Quick, Live, Guests }
    outage::availability::NoYear { NoLiveMigration, NothingRuns, SomeCannotMove, NeverStarts, ClusterStops,
        NoTimeBetweenFailures }
    outage::service::SiteLoss { GoesOn { 0: migration::band::Range }, Elsewhere { 0: migration::band::Range }, Restarts
        { 0: migration::band::Range }, Replica { lost: Duration, back: migration::band::Range }, Down }
    outage::storm::NeverStarts { NoStarts, NoStorage, NoMajority, NoData }
    packing::Fit { Best, First, Worst, Emptiest, DotProduct }
    packing::Need { Running, Restart, Least, Most }
    packing::Order { Memory, WeightedLargest, WeightedSum, Largest }
    packing::bounds::Reason { FitsNowhere { kind: cluster::KindIndex, shortage: Option<packing::bounds::Shortage> }, Sum
        { dimension: cluster::Dimension, needed: i64, room: i64, hosts: Option<usize> }, Exclusion { group: u32,
        members: u32, hosts: u32 }, Prices { 0: Box<packing::prices::PriceProof> }, NoPlacement { steps: u64 },
        NoRestart { steps: u64 }, Exhausted { steps: u64 } }
    packing::exact::Found { Arrangement { 0: Vec<packing::Assignment> }, Nothing { steps: u64 }, Limit }
    packing::fitting::Fitted { Packed { 0: packing::Packing }, Refuted { 0: packing::bounds::Reason }, Open }
    packing::prices::Ground { Rows { 0: Vec<(packing::prices::Row, i128)> }, Search }
    packing::prices::Row { Room { 0: cluster::Dimension }, Count { 0: cluster::Dimension, 1: i64 }, Exclusion { 0: u32 }
        }
    placement::Answer { Placed { 0: cluster::Planned }, Impossible { 0: placement::Refutation }, Undecided }
    placement::packing::Rule { BestFit, FirstFit, WorstFit, DotProduct }
    problem::Place { Plan, Field { 0: &'static str }, Host { 0: usize, 1: &'static str }, Vm { 0: usize, 1: &'static str
        }, Pool { 0: usize, 1: &'static str }, Service { 0: usize, 1: &'static str }, Row { 0: usize }, Text }
    problem::Severity { Warning, Error }
    quorum::Chance { Always, Half, No }
    ranges::End { Best, Likely, Worst }
    ranges::Unsure { WorkingSet, DirtyRate, Rest, MemoryInUse, Resume, Share, PatchTime, BootTime, Orchestration,
        Storage, Mtbf, Patches, Timers, StartUp, Repair, Application, LoadBalancer, ChangeOver, Tick, ZeroPages,
        Compression }
    readiness::Level { Hardware, Node, Paths, Service, Site }
    readiness::Severity { Error, Warning, Advice }
    readiness::State { Met, Missing, Accepted { 0: String }, NotTold }
    report::blocks::Block { Note { 0: String }, Table { 0: report::blocks::Table }, Picture { 0: chart::Drawing },
        Details { 0: report::blocks::Details } }
    report::input::InputPlace { Setting { 0: String }, Host { 0: usize, 1: String }, Vm { 0: usize, 1: String }, Pool {
        0: usize, 1: String }, Service { 0: usize, 1: String } }
    rules::Agreement { Right, NoThoughYes, YesThoughNo, Undecided, Silent }
    rules::Figure { Text { 0: &'static str }, Hosts { 0: Vec<cluster::HostIndex> }, Amount { 0: cluster::Dimension,
        1: i64 }, Count { 0: u64 }, Percent { 0: units::Percent }, Holds { 0: bool } }
    rules::Guarantee { NeverYesWrongly, NeverNoWrongly, Neither, Silent }
    rules::Says { Yes, No, NotApplicable { 0: &'static str }, Nothing { 0: &'static str } }
    rules::Why { Overlooks { 0: survival::FailingSet }, OverlooksAny { 0: u32, 1: placement::Refutation }, Stops {
        0: u32, 1: survival::Cause }, Restarts { 0: assess::FailureOutcome }, DoNotFailTogether {
        0: Vec<cluster::HostIndex> }, AllTested }
    scheduler::Evidence { NothingToRestart, Guarantee, Simulation, NotModeled, OverBudget, PossibleFailure,
        SimulatedFailure; _ }
    scheduler::PredictionKind { Simulated, StrandingOrder, Example; _ }
    scheduler::RestartState { Pass, Fail, Unconfirmed; _ }
    settings::Origin { Pinned, Default { source: &'static str, verified: bool } }
    settings::priors::Mark { Measured, Read, Assumed }
    settings::processors::Alike { Yes, IfCompatible, No }
    settings::value::Kind { Whole, YesNo, Memory, Share, Ratio, Clock, BitRate, ByteRate, Disk, Drive, Time, Choice {
        0: &'static [settings::value::Word] }, Text, Names, Places, Disks, Ports }
    ['a] settings::value::Value<'a> { None, Number { 0: u64 }, Text { 0: &'a str }, Names { 0: &'a [String] }, Disks {
        0: &'a [model::Disk] }, Ports { 0: &'a [model::Ports] } }
    sizing::Resource { Memory, Cpu, Restart, Quorum, Storage, Rules, PlatformLimit, Minimum; _ }
    survival::Cause { Votes, Data }
    survival::Health { Kept, IfElsewhere, Lost }
    survival::VmOutcome { Restarts { 0: cluster::HostIndex }, HasRoom { 0: cluster::HostIndex }, Moves {
        0: cluster::HostIndex }, StaysDown, ShutDown, FindsNoRoom, NotRestarted, Stops }
    survival::quorum::Remedy { TellPlace, ThirdPlace { 0: Option<u32> }, BringBack, Witness { 0: model::Witness,
        1: Option<u32> }, Hosts }
}

implementations! {
    [AddAssign + Copy + Debug + Default + DeserializeOwned + Hash + Index<cluster::Dimension> +
        IndexMut<cluster::Dimension> + Ord + Send + Serialize + SubAssign + Sync] for cluster::Size;
    [Clone + Debug] for advice::Next;
    [Clone + Debug + Default + DeserializeOwned + Eq + Hash + Send + Serialize + Sync] for model::Disk,
        model::Readiness;
    [Clone + Debug + Default + DeserializeOwned + Eq + Send + Serialize + Sync] for capacity::Placement,
        format::import::Sheet, model::Costs, model::Ports;
    [Clone + Debug + Default + DeserializeOwned + Eq + Send + Serialize + Sync + settings::HasSettings] for
        model::ImportNote, model::PlacementRule;
    [Clone + Debug + Default + DeserializeOwned + From<Vec<String>> + From<Vec<report::blocks::Cell>> + PartialEq + Send
        + Serialize + Sync] for report::blocks::Row;
    [Clone + Debug + Default + DeserializeOwned + PartialEq + Send + Serialize + Sync] for chart::Drawing,
        chart::drawing::Row, model::FailoverPolicy, model::MigrationNetwork, model::SharedStorage, report::blocks::Cell,
        report::blocks::Table, report::blocks::TextSection, report::fleet::Fleet, report::pairs::Matrix;
    [Clone + Debug + Default + DeserializeOwned + PartialEq + Send + Serialize + Sync + settings::HasSettings] for
        model::Pool, model::Service;
    [Clone + Debug + Default + Display + PartialEq + Send + Sync] for format::text::Outline;
    [Clone + Debug + Default + Eq + Hash + Send + Sync] for cluster::Claim, cluster::Kind;
    [Clone + Debug + Default + Eq + Send + Sync] for assess::blocking_rules::Blame, format::export::commands::Script,
        format::import::Options, format::import::Wanted, migration::learned::Learned, migration::learned::Logged,
        packing::Packing, scheduler::Preferences, survival::Restarts, survival::ShedVms;
    [Clone + Debug + Default + PartialEq + Send + Sync] for advice::Enclosed, assess::checks::Findings,
        migration::schedule::Schedule, sizing::Request;
    [Clone + Debug + DeserializeOwned + Eq + Hash + Send + Serialize + Sync + settings::HasSettings] for VmGroup;
    [Clone + Debug + DeserializeOwned + Eq + Send + Serialize + Sync] for Check, Summary, base::explain::Explanation,
        base::explain::Input, format::wire::Refusal, packing::bounds::Reason, packing::prices::Ground,
        packing::prices::PriceProof, packing::prices::PricedClass, packing::prices::PricedKind, placement::Headroom,
        placement::Refutation, report::HeadroomText, report::VerdictText, report::failure::FailureText,
        report::input::InputPlace, report::levels::Chip, report::placement::PlacementText,
        report::predicted::PredictedText;
    [Clone + Debug + DeserializeOwned + Eq + Send + Serialize + Sync + settings::value::AsValue] for
        model::WitnessPlace;
    [Clone + Debug + DeserializeOwned + PartialEq + Send + Serialize + Sync] for assess::Refined, chart::drawing::Mark,
        chart::drawing::Shape, cluster::Planned, format::import::Choice, format::import::Controls,
        format::import::Input, format::import::ReportedSlots, format::wire::Answer, format::wire::Arrived,
        format::wire::Counted, placement::Answer, report::blocks::Block, report::blocks::Details,
        report::fleet::FleetCluster, report::pairs::PairLoss, survival::FailingSet, survival::Level;
    [Clone + Debug + DeserializeOwned + PartialEq + Send + Serialize + Sync + settings::HasSettings] for HostGroup,
        Plan;
    [Clone + Debug + DeserializeOwned + PartialEq + Send + Sync] for format::sizing::SizingOptions;
    [Clone + Debug + Display + Eq + Error + Send + Sync] for Problem, units::QuantityError;
    [Clone + Debug + Display + Eq + Send + Sync] for audit::Violation, audit::schedule::Flaw;
    [Clone + Debug + Eq] for advice::off::Obstacle;
    [Clone + Debug + Eq + Hash + Send + Sync] for assess::blocking_rules::VmRule, cluster::ExclusionGroup;
    [Clone + Debug + Eq + Send + Serialize + Sync] for format::export::Exported;
    [Clone + Debug + Eq + Send + Sync] for advice::next::Fix, advice::next::Mend, audit::Check, capacity::Restart,
        chart::cells::Cell, cluster::Apart, cluster::Clash, cluster::FailureUnit, cluster::SoftAffinity,
        cluster::Storage, cluster::Voters, cluster::VotingUnit, format::export::commands::VmMove,
        format::import::Cluster, format::import::DecodedText, migration::schedule::ServiceOutage,
        migration::schedule::Stuck, packing::exact::Found, problem::Place, quorum::Quorum, readiness::Seen,
        readiness::State, report::PointTable, report::migration::estimate::Assumption, report::moves::MoveRow,
        report::moves::MovesText, report::placement::PlacementRow, report::platform::FactText,
        report::restarts::RestartRow, report::settings::SettingText, scheduler::Prediction, scheduler::RestartCheck,
        sizing::Limit, survival::LeftOver, survival::QuorumAndStorage, survival::quorum::Quorum,
        survival::storage::Data, survival::storage::Pool;
    [Clone + Debug + Hash + Ord + Send + Sync] for cluster::HostSet;
    [Clone + Debug + PartialEq] for chart::levels::LevelBar;
    [Clone + Debug + PartialEq + Send + Serialize + Sync] for format::estimate::EstimateAssumption,
        format::estimate::EstimateHostFailure, format::estimate::EstimateLink, format::estimate::EstimateLive,
        format::estimate::EstimateQuick, format::estimate::EstimateReport, format::estimate::EstimateRequiredLink,
        format::estimate::EstimateWorkload, format::report::Advice, format::report::Amount, format::report::CheckResult,
        format::report::ClusterOfInventory, format::report::ClusterReport, format::report::Clusters,
        format::report::FailoverCapacity, format::report::HostMemory, format::report::HostsToBuy,
        format::report::Impossible, format::report::Live, format::report::MemoryResults, format::report::Migration,
        format::report::Moves, format::report::MovesProof, format::report::Network, format::report::Operations,
        format::report::Outages, format::report::PatchNight, format::report::Placement, format::report::Platform,
        format::report::Policy, format::report::PriceRow, format::report::PricedHosts, format::report::PricedSize,
        format::report::Problem, format::report::ProblemPlace, format::report::Readiness, format::report::Reason,
        format::report::Report, format::report::RoundLimit, format::report::Rules, format::report::Sections,
        format::report::ServiceTimes, format::report::Shortage, format::report::StallCause, format::report::Step,
        format::report::Storage, format::report::Summary, format::report::SummaryCheck, format::report::TimesAway,
        format::report::Year, format::report::advice::Answered, format::report::advice::CheapestHosts,
        format::report::advice::Figures, format::report::advice::Frontier, format::report::advice::Growth,
        format::report::advice::HostsAtPrice, format::report::advice::HostsForDomain,
        format::report::advice::HostsOfClass, format::report::advice::Month, format::report::advice::Point,
        format::report::advice::RecommendedAction, format::report::advice::SmallestHost, format::report::bands::Band,
        format::report::bands::Bands, format::report::bands::Help, format::report::migration::Evacuation,
        format::report::migration::HostDrain, format::report::migration::Quick, format::report::migration::Unplanned,
        format::report::migration::VmMigration, format::report::night::Away, format::report::night::Concurrency,
        format::report::night::HostTimes, format::report::night::HostToDrain, format::report::night::NightStep,
        format::report::night::Tried, format::report::night::WaveOfHosts, format::report::outage::Derivation,
        format::report::outage::DerivationInput, format::report::outage::DetectionTimes,
        format::report::outage::DomainLoss, format::report::outage::HostLoss, format::report::outage::PriorityTimes,
        format::report::outage::RestartTime, format::report::outage::Restarts, format::report::outage::YearByMethod,
        format::report::placement::Headroom, format::report::placement::PlatformLimit,
        format::report::placement::VmSize, format::report::rules::FigureTable, format::report::rules::RuleResult;
    [Clone + Debug + PartialEq + Send + Sync] for Answers, Assessment, Estimate, Opened, advice::At, advice::Frontier,
        advice::Growth, advice::Mix, advice::Purchases, advice::SmallestHost, advice::Tried, advice::Worth,
        advice::frontier::Point, advice::growth::Otherwise, advice::hosts::ClassPurchase, advice::judge::Outcome,
        advice::moves::Advice, advice::moves::Moves, advice::next::Bought, advice::worth::Level, assess::FailureOutcome,
        chart::Tick, chart::bars::Bars, chart::bars::Span, chart::curves::Curves, chart::hosts::HostBar,
        chart::hosts::HostChart, chart::ranges::Bar, cluster::Cluster, cluster::Host, cluster::Unit, cluster::Vm,
        format::import::ClusterOpened, format::import::Draft, format::import::Each, format::import::Preview,
        format::settings::Chooser, format::settings::Fieldset, format::settings::Form, format::settings::Input,
        format::settings::NextForm, format::text::Item, migration::estimate::Scenario, migration::schedule::Doubt,
        migration::schedule::HostSchedule, migration::schedule::PatchNight, migration::schedule::Wave,
        migration::schedule::bands::Bands, outage::Timeline, outage::availability::MethodYear,
        outage::availability::Year, outage::service::Alternative, outage::service::ServiceAnswer,
        outage::service::Times, outage::storm::Shared, report::summary::Section, rules::Figure, rules::FigureTable,
        rules::RuleAnswer, rules::Why, scheduler::Simulator, sizing::Design, sizing::Sizing, sizing::SizingOption,
        validate::Checked;
    [Clone + Debug + Send] for packing::portfolio::Portfolio;
    [Clone + Debug + Send + Sync] for advice::balance::Balance, advice::balance::Level, advice::next::Action,
        advice::next::Moved, advice::next::Outlook, advice::next::Step, advice::off::Off, advice::start::Start,
        advice::start::Starts, format::import::Content, format::import::File, packing::Ranks, readiness::Finding,
        rules::Compared;
    [Copy + Debug + Default + DeserializeOwned + Display + Hash + Ord + Send + Serialize + Sync +
        settings::value::AsValue] for Memory, units::BitRate, units::ByteRate, units::DiskSpace, units::Megahertz,
        units::Percent;
    [Copy + Debug + Default + DeserializeOwned + Eq + Hash + Send + Serialize + Sync] for model::Workload;
    [Copy + Debug + Default + DeserializeOwned + Eq + Hash + Send + Serialize + Sync + settings::choices::Choice +
        settings::value::AsValue] for model::Power, model::RuleKind, model::WorkloadProfile;
    [Copy + Debug + Default + DeserializeOwned + Eq + Send + Serialize + Sync] for model::Operations;
    [Copy + Debug + Default + DeserializeOwned + Eq + Send + Serialize + Sync + settings::choices::Choice +
        settings::value::AsValue] for cluster::AfterFailure, cluster::FailureOrder, model::DynamicMemoryCount,
        model::HostState, model::MemoryBasis, model::MigrationMethod, model::SearchBudget, model::SharedDisk,
        model::Shed, model::StorageKind, model::Takeover, model::Transport;
    [Copy + Debug + Default + DeserializeOwned + Eq + Send + Sync] for format::report::Effort, format::report::Options;
    [Copy + Debug + Default + DeserializeOwned + Hash + Ord + Send + Serialize + Sync + settings::choices::Choice +
        settings::value::AsValue] for cluster::Priority, model::CheckKind, model::FailureUnit;
    [Copy + Debug + Default + DeserializeOwned + Ord + Send + Serialize + Sync + settings::choices::Choice +
        settings::value::AsValue] for model::NoteResult;
    [Copy + Debug + Default + Eq + Send + Sync] for migration::precopy::Remedy, rules::Proof;
    [Copy + Debug + Default + PartialEq + Send + Sync] for advice::worth::Amounts, advice::worth::Windows,
        rules::RuleOptions;
    [Copy + Debug + DeserializeOwned + Display + Hash + Ord + Send + Serialize + Sync + settings::value::AsValue] for
        units::CpuRatio;
    [Copy + Debug + DeserializeOwned + Eq + Hash + Send + Serialize + Sync] for model::VmMemory;
    [Copy + Debug + DeserializeOwned + Eq + Send + Serialize + Sync] for CheckState, Status, Verdict, chart::bars::Tone,
        chart::levels::Survived, cluster::PlatformLimit, format::plans::Kind, model::ProbeVm, packing::bounds::Shortage,
        packing::prices::Row, report::utilization::Utilization;
    [Copy + Debug + DeserializeOwned + Eq + Send + Serialize + Sync + settings::choices::Choice +
        settings::value::AsValue] for model::ClusterManager, model::PortRole, model::Protection, model::QuorumRule,
        model::Resiliency, model::Scheduler, model::Team, model::Witness;
    [Copy + Debug + DeserializeOwned + Eq + Send + Serialize + Sync + settings::value::AsValue] for model::VmOverhead;
    [Copy + Debug + DeserializeOwned + Hash + Ord + Send + Serialize + Sync] for PlatformId, cluster::Dimension,
        cluster::HostIndex, cluster::KindIndex, cluster::UnitIndex, cluster::VmIndex;
    [Copy + Debug + DeserializeOwned + Hash + Ord + Send + Serialize + Sync + settings::choices::Choice +
        settings::value::AsValue] for model::WritePattern;
    [Copy + Debug + DeserializeOwned + Ord + Send + Serialize + Sync] for SummaryStatus;
    [Copy + Debug + DeserializeOwned + PartialEq + Send + Sync] for format::sizing::SizingHost;
    [Copy + Debug + Display + Eq + Send + Serialize + Sync] for format::import::Kind;
    [Copy + Debug + Display + Eq + Send + Sync] for migration::Obstacle, settings::Origin;
    [Copy + Debug + Display + Hash + Ord + Send + Sync] for problem::Code;
    [Copy + Debug + Eq] for units::Decimal;
    [Copy + Debug + Eq + Send + Serialize + Sync] for format::report::Number;
    [Copy + Debug + Eq + Send + Sync] for Effort, EstimateRequest, Section, advice::moves::MoveMethod,
        advice::moves::MoveTime, advice::moves::Proof, advice::next::Lack, advice::worth::Edition, analysis::Scope,
        assess::Basis, assess::RestartHeadroom, assess::RestartLimit, assess::checks::MemoryComparison,
        assess::variants::Count, assess::variants::Variant, base::catalog::Entry, base::form_text::Holder,
        chart::hosts::BarState, chart::reading::Direction, chart::runway::Room, cluster::Ballot, cluster::Holder,
        cluster::Stands, cluster::sizing::HostRoom, format::export::commands::Mode, format::import::HostsFrom,
        migration::Outage, migration::Quick, migration::StaysDown, migration::band::Away, migration::band::Band,
        migration::band::Range, migration::disks::DiskCopy, migration::estimate::LinkResult,
        migration::estimate::RequiredLink, migration::help::Change, migration::precopy::Limit,
        migration::precopy::Round, migration::precopy::Stall, migration::precopy::StallReason,
        migration::precopy::Times, migration::schedule::Lane, migration::schedule::Limits, migration::schedule::Short,
        migration::schedule::Step, migration::schedule::Trial, migration::schedule::Way, migration::schedule::WhyDown,
        migration::schedule::WhyQuick, model::platform::Arrival, model::platform::Each, model::platform::Heartbeats,
        model::platform::HostReserve, model::platform::Isolation, model::platform::LicensedCores,
        model::platform::LiveFixed, model::platform::MigrationLoop, model::platform::MoveTool,
        model::platform::OtherKinds, model::platform::OverheadFormula, model::platform::Rising,
        model::platform::RunningVcpus, model::platform::SavedState, model::platform::Steps, model::platform::Streams,
        model::platform::Tunnel, outage::Class, outage::Restarted, outage::availability::Method,
        outage::availability::NoYear, outage::service::SiteLoss, outage::storm::NeverStarts, outage::storm::Started,
        packing::Assignment, packing::Batch, packing::Fit, packing::Need, packing::Order, packing::budget::Usage,
        placement::packing::Rule, quorum::Chance, quorum::Voting, ranges::Case, ranges::End, ranges::Unsure,
        readiness::Level, report::Loss, report::placement::Move, rules::Agreement, rules::Guarantee, rules::Says,
        scheduler::Effective, scheduler::Overcommit, scheduler::PredictionKind, scheduler::Preference,
        scheduler::RestartState, scheduler::Stranded, settings::priors::Mark, settings::processors::Alike,
        settings::value::Word, sizing::HostModel, sizing::Minimum, sizing::Resource, survival::Cause,
        survival::ClusterHealth, survival::VmOutcome, survival::quorum::Loss, survival::quorum::Remedy,
        survival::quorum::Tally, survival::quorum::Voting, survival::storage::Scheme;
    [Copy + Debug + Hash + Ord + Send + Sync] for migration::VmInputs, migration::dirtying::Writer,
        migration::disks::VmDisks, migration::precopy::Rest;
    [Copy + Debug + Ord] for chart::hosts::SizeClass;
    [Copy + Debug + Ord + Send + Serialize + Sync] for format::import::ClusterKind;
    [Copy + Debug + Ord + Send + Sync] for advice::next::step::Cost, problem::Severity, readiness::Severity,
        scheduler::Evidence, survival::Health;
    [Copy + Debug + PartialEq] for outage::Habits;
    [Copy + Debug + PartialEq + Send + Serialize + Sync] for format::report::Decided;
    [Copy + Debug + PartialEq + Send + Sync] for advice::moves::Move, advice::worth::Amount, chart::Logarithmic,
        migration::Detection, migration::GuestFailover, migration::NetworkInForce, migration::Outcome, migration::Point,
        migration::StorageInForce, migration::VmTimes, migration::band::Case, migration::precopy::Migration,
        migration::stop_rules::KnownRule, migration::stop_rules::Under, migration::workload::Profile,
        migration::workload::WorkloadInForce, model::Platform, model::platform::Details, model::platform::Failover,
        model::platform::Sizes, model::platform::StopRule, outage::OperationsInForce, outage::storm::Boot,
        packing::Weights, settings::CostsInForce, settings::PolicyInForce, settings::pool::PoolInForce,
        settings::ports::GuestPorts, settings::priors::Prior, settings::service::ServiceInForce, settings::value::Kind,
        settings::workload::WorkloadInForce;
    [Copy + Debug + Send + Sync] for audit::schedule::Rules, migration::Environment, readiness::Check;
    [Debug + Default + Send + Sync] for format::import::Sources;
    [Debug + Send + Sync] for format::import::Gathered, rules::Rule;
    [Default + Send + Sync] for format::import::Lists;
    [Send + Sync] for analysis::FullestDrain, analysis::Maintenance, analysis::PlacementChoice,
        analysis::PlacementChoices, assess::Tested, migration::band::Live, packing::fitting::Fitted;
}
