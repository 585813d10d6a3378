//! Every public path of release 1, from its rustdoc JSON. This list is frozen.
//!
//! Left out are six paths for chart geometry that no longer exists. `docs/reference/compatibility.md` names their replacements:
//! `chart::bars::{Bar, Lane}`, `chart::curves::{Line, Panel}`, `chart::hosts::Block` and `report::hosts::block`.

paths! {
    headroom { advice assess audit blame capacity chart cluster demand entry explain format migration model outage
        placement problem quorum ranges report settings units validate }
    headroom::advice { At Enclosed Frontier Growth Purchases SmallestHost Tried change enclose frontier growth hosts
        hosts_to_buy moves purchases smallest smallest_host }
    headroom::advice::change { tolerating with_host_of with_hosts with_vms }
    headroom::advice::enclose { At Enclosed }
    headroom::advice::frontier { Frontier Point frontier }
    headroom::advice::growth { Growth MOST_MONTHS further_vms grown growth }
    headroom::advice::hosts { ClassPurchase Purchases hosts_to_buy purchases }
    headroom::advice::moves { Advice Move MoveTime Moves Proof Way fewest_moves move_times moves_towards }
    headroom::advice::smallest { STEP SmallestHost smallest_host }
    headroom::assess { Answers Assessment Basis FailureOutcome Refined assess }
    headroom::audit { Check Violation outcome placement refutation schedule }
    headroom::audit::schedule { Flaw Rules schedule }
    headroom::blame { Blame Rule }
    headroom::capacity { Effort FailingSet LeftOver Level Placement Restart Restarts Situation Verdict deeper
        failing_set level levels restart rules situation test }
    headroom::capacity::deeper { count_small next put }
    headroom::capacity::restart { LeftOver Restart Restarts restarting_lots test }
    headroom::capacity::rules { Agreement Compared Figure FigureTable Guarantee RULES Rule RuleAnswer RuleOptions
        Says Scene Why compare compare_with hosts_to_lose }
    headroom::capacity::situation { Placement Places Situation into_lots }
    headroom::chart { FULL Logarithmic Tick at bars count_ticks curves frontier hosts levels memory_ticks time_ticks
        }
    headroom::chart::bars { Bars Span Tone }
    headroom::chart::curves { Curves SPEEDS curves }
    headroom::chart::frontier { Plot frontier }
    headroom::chart::hosts { BarState HostBar HostChart SizeClass hosts }
    headroom::chart::levels { LevelBar levels }
    headroom::cluster { AfterFailure Apart Claim Cluster Dimension FailureOrder FailureUnit Host HostIndex HostSet
        Kind KindIndex Priority Rooms Size Unit UnitIndex Vm VmIndex }
    headroom::demand { HostRoom PolicyInForce counted_memory counts explain_host_room explain_vm_demand
        host_capacity host_reserve host_room vm_demand vm_overhead }
    headroom::entry { Choice YES_NO chosen key_of names optional optional_choice optional_text optional_whole places
        required whole words yes yes_no }
    headroom::explain { Explanation Input }
    headroom::format { code document export import limits link markup report settings wire }
    headroom::format::code { AMBIGUOUS_NUMBER AMBIGUOUS_TABLE ASSUMED_CORES ASSUMED_HA ASSUMED_PLATFORM ASSUMED_UNIT
        BAD_NAME CHARACTER_ENCODING CLUSTER_SAYS CONTRADICTING_FIELDS DAMAGED_LINK DUPLICATE_NAME EMPTY EMPTY_CELL
        FOREIGN_JSON GANETI_FIELD GANETI_FORTHCOMING GANETI_FREE_TOO_LARGE GANETI_LOCAL_DISKS GANETI_NOT_BALANCED
        GANETI_NO_SECONDARY GANETI_OFFLINE GANETI_SAME_NODES GANETI_SEVERAL_GROUPS GANETI_SEVERAL_TAGS
        GANETI_SOFT_RATIO GANETI_UNACCOUNTED GANETI_UNKNOWN_GROUP GANETI_UNKNOWN_NODE IGNORED_COLUMNS LEFT_OUT_ROWS
        LONGER_ROWS MISSING_COLUMN MORE_PROBLEMS NEWER_DOCUMENT NEWER_LINK NOTHING_CHOSEN NOT_A_LINK NO_ROWS
        OPEN_QUOTE OVERSIZED_LINK OVERSIZED_WORKBOOK RULE_NOT_TAKEN SEVERAL_CLUSTERS SEVERAL_DOMAINS TOO_LARGE
        TOO_MANY_ROWS TRUNCATED_LINK UNKNOWN_KIND UNKNOWN_PLATFORM UNLISTED_HOST UNLISTED_NODE UNREADABLE_CELL
        UNREADABLE_DOCUMENT UNREADABLE_INPUT UNREADABLE_OPTIONS UNREADABLE_WORKBOOK }
    headroom::format::document { FORMAT VERSION decode encode encode_compact from_value names_its_format platform
        schema serializable to_value }
    headroom::format::export { Exported KINDS commands csv csv_row exported markdown placement_csv restarts_csv }
    headroom::format::export::commands { Script Step Way commands ending }
    headroom::format::import { Choice Content Controls DecodedText File Gathered Input Kind Opened Options Preview
        Progress Row Sheet Sources csv decode_text detect_and_open detect_and_open_text ganeti gather gather_telling
        open open_telling places_read preview preview_telling }
    headroom::format::import::csv { read }
    headroom::format::import::ganeti { looks_like open }
    headroom::format::limits { CELL_BYTES COLUMNS DOCUMENT_BYTES HOSTS IMPORT_BYTES LINK_BYTES NAME_CHARACTERS
        PROBLEMS ROWS SHARED_TEXT_BYTES SHEETS_BYTES WORKBOOK_BYTES }
    headroom::format::link { decode encode looks_like_link without_names }
    headroom::format::markup { advice controls derivations options settings states }
    headroom::format::report { Advice Amount Decided Effort FORMAT FailoverCapacity Impossible InForce Live
        Migration Moves MovesProof Network Number Opened Operations Options Outages Part PatchNight Placement
        Platform Policy PriceRow PricedHosts PricedSize Problem ProblemPlace Reason Report RoundLimit Rules Sections
        Shortage StallCause Step Storage VERSION Year advice assess assessment bands failover_capacity migration
        migration_times moves night of opened outage placement problems rules schema to_json }
    headroom::format::report::advice { Advice Frontier Growth HostsOfClass HostsToBuy Month Point SmallestHost }
    headroom::format::report::bands { Band Bands Help }
    headroom::format::report::migration { Evacuation HostDrain Migration Quick Unplanned VmMigration }
    headroom::format::report::moves { Moves MovesProof Step }
    headroom::format::report::night { Away Concurrency HostTimes HostToDrain NightStep PatchNight Tried WaveOfHosts
        }
    headroom::format::report::outage { Derivation DerivationInput DetectionTimes HostLoss Outages PriorityTimes
        RestartTime Year YearByMethod }
    headroom::format::report::placement { Headroom Placement VmSize }
    headroom::format::report::rules { FigureTable RuleResult Rules }
    headroom::format::settings { ABOUT AS_EACH_IS Chooser DEFAULT FIND Form Input Part Step VMS step }
    headroom::format::wire { Answer Arrived Counted Refusal decode encode }
    headroom::migration { Drain Environment HostDrain NetworkInForce NoThroughput Outcome Point Quick StorageInForce
        VmInputs VmTimes band dirtying drain drain_times explain goodput help migration_times network precopy quick
        schedule stop_rules sweep workload }
    headroom::migration::band { Band Range Unsure live matters_most of quick }
    headroom::migration::dirtying { Pattern Writer }
    headroom::migration::drain { Drain live quick }
    headroom::migration::explain { live quick }
    headroom::migration::goodput { alone efficiency efficiency_of link_speed_for shared through together uncapped }
    headroom::migration::help { Way ways }
    headroom::migration::network { NetworkInForce StorageInForce }
    headroom::migration::precopy { Limit MOST_ROUNDS Migration Outcome Remedy Round SLOWED_RATE Stall StallReason
        Times outcome remedy rounds }
    headroom::migration::quick { NoThroughput Quick }
    headroom::migration::schedule { Doubt HostSchedule Lane Limits MOST_AT_ONCE PatchNight Schedule Step Tried Wave
        Way WhyDown WhyQuick bands drain_each drain_host explain patch_night }
    headroom::migration::schedule::bands { Bands drains matters_most night }
    headroom::migration::stop_rules { KNOWN_RULES KnownRule Under }
    headroom::migration::workload { Profile WorkloadInForce }
    headroom::model { AfterFailure DynamicMemoryCount FailoverPolicy FailureOrder FailureUnit HostGroup HostState
        MigrationMethod MigrationNetwork Operations Plan Platform PlatformId Power Priority ProbeVm QuorumRule
        SearchBudget SharedStorage Shed Transport VmGroup VmMemory VmOverhead Witness Workload WorkloadProfile
        WritePattern member_name platform }
    headroom::model::platform { Details Fact Failover Heartbeats HostReserve LiveFixed MigrationLoop OverheadFormula
        Platform PlatformId SavedState Sizes StopRule Streams }
    headroom::outage { Class Detection GuestFailover Habits OperationsInForce Outage Restarted START_UP Timeline
        availability boot explain range restart storm tail timeline timelines worst }
    headroom::outage::availability { Method MethodYear NoYear YEAR Year allowed_downtime availability chance nines
        year }
    headroom::outage::explain { last unplanned }
    headroom::outage::storm { Boot NeverStarts Shared Started start }
    headroom::outage::tail { chance_beyond }
    headroom::outage::timeline { Class Restarted Timeline boot timelines worst }
    headroom::placement { Answer Headroom Planned Refutation all_lots assign bounds exact first_refuted fitting
        headroom packing plan portfolio prices refute_all_placements }
    headroom::placement::bounds { Reason Shortage nearest_shortage refute }
    headroom::placement::exact { Accept Found search search_for }
    headroom::placement::fitting { Fitted fit }
    headroom::placement::headroom { Headroom headroom }
    headroom::placement::packing { Lot Need Order Packing Put Ranks Rule Weights pack }
    headroom::placement::portfolio { Portfolio }
    headroom::placement::prices { Ground PriceProof PricedClass PricedKind Row }
    headroom::problem { Code Place Problem Severity }
    headroom::quorum { Chance Quorum Voting survivors_needed }
    headroom::ranges { Case End Range Unsure amount }
    headroom::report { HeadroomText Loss PointTable Status VerdictText advice blocks compare explain failure
        headroom hosts levels migration moves operations placement platform point_table probe quorum reason
        refutation restarts rules settings summary title verdict words }
    headroom::report::advice { advice effect frontier growth hosts topics }
    headroom::report::blocks { AdviceText Block Cell Details Drawing Picture Row Table }
    headroom::report::compare { compare }
    headroom::report::explain { about failover_capacity more_vms restart_shortage }
    headroom::report::failure { FailureText failure left_over_memory }
    headroom::report::hosts { bar load short_load takeaway }
    headroom::report::levels { Chip Survived chip sentence share takeaway tolerated worst_set }
    headroom::report::migration { between curves_takeaway drains drains_takeaway likely outcome profile slowest
        takeaway time_cell typical_workload unsure with_range }
    headroom::report::moves { COLUMNS MoveRow MovesText moves }
    headroom::report::operations { COLUMNS TOPICS night operations outage rows year }
    headroom::report::placement { Move PlacementRow PlacementText basis moves placement table }
    headroom::report::platform { FactText differences differing facts }
    headroom::report::quorum { sentence }
    headroom::report::restarts { RestartRow table }
    headroom::report::rules { COLUMNS comparison domains figures headline judgement rules says why word }
    headroom::report::settings { SettingText settings }
    headroom::report::summary { Section summary }
    headroom::report::words { amount counted exact_memory hosts list memory sets vms }
    headroom::settings { Origin Setting }
    headroom::units { BitRate ByteRate CpuRatio Megahertz Memory Percent QuantityError count duration parse_bit_rate
        parse_byte_rate parse_count parse_cpu_ratio parse_megahertz parse_memory parse_percent seconds significant }
    headroom::validate { Checked MOST_CPUS MOST_HOSTS MOST_HOST_MEMORY MOST_VMS MOST_VM_MEMORY check }
}

#[cfg(feature = "js")]
paths! {
    headroom::js { assess decode_link encode_link export_file failover_capacity migration_times open_text placement
        platform_differences }
}

// An import succeeds if either a module or a function has the name, so these functions are named again.
const _: () = {
    let _ = headroom::advice::frontier;
    let _ = headroom::advice::growth;
    let _ = headroom::format::report::placement;
    let _ = headroom::placement::headroom;
};
