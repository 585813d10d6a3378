//! The templates and the syntax of each platform's scripts.
//!
//! A script is a header, the plan's steps as data, and templates from `../scripts`: a runner that
//! is the same for all tools of a language, and the functions that call one tool.

use headroom_model::model::platform::MoveTool;

use super::quote;

macro_rules! template {
    ($($constant:ident = $file:literal;)*) => {
        $(static $constant: &str = include_str!(concat!("../scripts/", $file));)*
    };
}

template! {
    COMMON_SH = "common.sh";
    MOVES_SH = "moves.sh";
    PREFERENCES_SH = "preferences.sh";
    PACEMAKER = "pacemaker.sh";
    PACEMAKER_MOVES = "pacemaker-moves.sh";
    PACEMAKER_PREFERENCES = "pacemaker-preferences.sh";
    PROXMOX = "proxmox.sh";
    PROXMOX_MOVES = "proxmox-moves.sh";
    PROXMOX_PREFERENCES = "proxmox-preferences.sh";
    XE_MOVES = "xe-moves.sh";
    NUTANIX_MOVES = "nutanix-moves.sh";
    GANETI_MOVES = "ganeti-moves.sh";
    COMMON_PS1 = "common.ps1";
    MOVES_PS1 = "moves.ps1";
    HYPER_V = "hyper-v.ps1";
    HYPER_V_MOVES = "hyper-v-moves.ps1";
    HYPER_V_PREFERENCES = "hyper-v-preferences.ps1";
    CLUSTER_EXE_MOVES = "cluster-exe-moves.ps1";
    POWERCLI_MOVES = "powercli-moves.ps1";
    DRAIN_SH = "drain.sh";
    DRAIN_PS1 = "drain.ps1";
    CLUSTER_EXE_DRAIN = "cluster-exe-drain.ps1";
    HYPER_V_DRAIN = "hyper-v-drain.ps1";
    POWERCLI_DRAIN = "powercli-drain.ps1";
    XE_DRAIN = "xe-drain.sh";
    PROXMOX_DRAIN = "proxmox-drain.sh";
    PACEMAKER_DRAIN = "pacemaker-drain.sh";
    NUTANIX_DRAIN = "nutanix-drain.sh";
    GANETI_DRAIN = "ganeti-drain.sh";
}

/// The script syntax of a platform's tool.
#[derive(Clone, Copy)]
pub(super) struct Dialect(pub(super) MoveTool);

impl Dialect {
    pub(super) fn is_powershell(self) -> bool {
        matches!(
            self.0,
            MoveTool::ClusterExe
                | MoveTool::FirstPowerShell
                | MoveTool::PowerShell
                | MoveTool::PowerCli
        )
    }

    /// The file name extension.
    pub(super) fn file_extension(self) -> &'static str {
        if self.is_powershell() { "ps1" } else { "sh" }
    }

    /// A sentence that explains where to run the script.
    pub(super) fn run_instructions(self) -> &'static str {
        match self.0 {
            MoveTool::ClusterExe | MoveTool::FirstPowerShell | MoveTool::PowerShell => {
                r"Save this script as steps.ps1 on a cluster node. As an administrator, run: powershell.exe -ExecutionPolicy Bypass -File .\steps.ps1"
            }
            MoveTool::PowerCli => {
                "Run this script after Connect-VIServer. Fully automated DRS may move the VMs again."
            }
            MoveTool::Xe => "Run this script on the pool coordinator.",
            MoveTool::Proxmox | MoveTool::Libvirt => "Run this script as root on a cluster node.",
            MoveTool::Nutanix => "Run this script on a controller VM.",
            MoveTool::Ganeti => "Run this script on the master node.",
        }
    }

    /// The templates of a move script, in output order.
    pub(super) fn move_templates(self) -> Vec<&'static str> {
        match self.0 {
            MoveTool::ClusterExe => vec![COMMON_PS1, CLUSTER_EXE_MOVES, MOVES_PS1],
            MoveTool::FirstPowerShell | MoveTool::PowerShell => {
                vec![COMMON_PS1, HYPER_V, HYPER_V_MOVES, MOVES_PS1]
            }
            MoveTool::PowerCli => vec![COMMON_PS1, POWERCLI_MOVES, MOVES_PS1],
            MoveTool::Xe => vec![COMMON_SH, XE_MOVES, MOVES_SH],
            MoveTool::Proxmox => vec![COMMON_SH, PROXMOX, PROXMOX_MOVES, MOVES_SH],
            MoveTool::Libvirt => vec![COMMON_SH, PACEMAKER, PACEMAKER_MOVES, MOVES_SH],
            MoveTool::Nutanix => vec![COMMON_SH, NUTANIX_MOVES, MOVES_SH],
            MoveTool::Ganeti => vec![COMMON_SH, GANETI_MOVES, MOVES_SH],
        }
    }

    /// The further templates of a move script that drains hosts.
    pub(super) fn drain_templates(self) -> [&'static str; 2] {
        match self.0 {
            MoveTool::ClusterExe => [DRAIN_PS1, CLUSTER_EXE_DRAIN],
            MoveTool::FirstPowerShell | MoveTool::PowerShell => [DRAIN_PS1, HYPER_V_DRAIN],
            MoveTool::PowerCli => [DRAIN_PS1, POWERCLI_DRAIN],
            MoveTool::Xe => [DRAIN_SH, XE_DRAIN],
            MoveTool::Proxmox => [DRAIN_SH, PROXMOX_DRAIN],
            MoveTool::Libvirt => [DRAIN_SH, PACEMAKER_DRAIN],
            MoveTool::Nutanix => [DRAIN_SH, NUTANIX_DRAIN],
            MoveTool::Ganeti => [DRAIN_SH, GANETI_DRAIN],
        }
    }

    /// The templates of a restart preference script, or `None` if the tool has no such preferences.
    pub(super) fn preference_templates(self) -> Option<Vec<&'static str>> {
        Some(match self.0 {
            MoveTool::FirstPowerShell | MoveTool::PowerShell => {
                vec![COMMON_PS1, HYPER_V, HYPER_V_PREFERENCES]
            }
            MoveTool::Proxmox => vec![COMMON_SH, PROXMOX, PROXMOX_PREFERENCES, PREFERENCES_SH],
            MoveTool::Libvirt => vec![COMMON_SH, PACEMAKER, PACEMAKER_PREFERENCES, PREFERENCES_SH],
            _ => return None,
        })
    }

    pub(super) fn comment(self, text: &str) -> String {
        quote::comment(text, self.is_powershell())
    }

    /// The first line of a script, and a comment for each sentence.
    pub(super) fn header<'a>(self, sentences: impl IntoIterator<Item = &'a str>) -> String {
        let mut text = String::new();
        if !self.is_powershell() {
            text += "#!/bin/sh\n";
        }
        for sentence in sentences {
            text += &self.comment(sentence);
        }
        text
    }

    /// Quotes `text` as one argument, with `?` in place of each control character.
    pub(super) fn literal(self, text: &str) -> String {
        let text = quote::one_line(text);
        let quoted =
            if self.is_powershell() { quote::powershell(&text) } else { quote::shell(&text) };
        quoted.unwrap_or_else(|| "''".to_owned())
    }

    /// Whether a script can look up this VM and pass these hosts to its tool.
    pub(super) fn can_address(self, id: Option<&str>, name: &str, hosts: &[&str]) -> bool {
        // A shell script keeps hosts in space-separated lists, and puts them into URIs and XML.
        let is_safe_host = |host: &&str| match self.0 {
            MoveTool::FirstPowerShell | MoveTool::PowerShell | MoveTool::PowerCli => {
                quote::is_one_line(host)
            }
            _ => quote::bare_name(host).is_some(),
        };
        quote::is_one_line(id.unwrap_or(name)) && hosts.iter().all(is_safe_host)
    }

    /// Renders one step from `(key, values)` fields. In a shell it is a call of `verb` with
    /// positional arguments, and in PowerShell a hash table.
    pub(super) fn step(self, verb: &str, fields: &[(&str, &[&str])]) -> String {
        let mut line = String::from("  ");
        if self.is_powershell() {
            let entries = fields.iter().filter(|(_, values)| !values.is_empty());
            let entries = entries.map(|(key, values)| {
                let values: Vec<String> = values.iter().map(|text| self.literal(text)).collect();
                format!("{key} = {}", values.join(", "))
            });
            line += &format!("@{{ {} }}", entries.collect::<Vec<_>>().join("; "));
        } else {
            line += verb;
            let last_nonempty = fields.iter().rposition(|(_, values)| !values.is_empty());
            for (_, values) in fields.iter().take(last_nonempty.map_or(0, |last| last + 1)) {
                line.push(' ');
                line += &self.literal(&values.join(" "));
            }
        }
        line + "\n"
    }

    /// Renders everything after the header. `parameters` declares the PowerShell parameters other
    /// than `-DryRun`.
    pub(super) fn body(self, parameters: &str, steps: &str, templates: &[&str]) -> String {
        let mut text = if self.is_powershell() {
            format!(
                "\n[CmdletBinding()]\nparam([Alias('WhatIf')] [switch] $DryRun, {parameters})\n\n\
                 $Steps = @(\n{steps})\n"
            )
        } else {
            let steps = if steps.is_empty() { "  :\n" } else { steps };
            format!("\nsteps() {{\n{steps}}}\n")
        };
        text += "\n# The rest of this script is the same for every plan.\n";
        match self.0 {
            MoveTool::FirstPowerShell => text += "$Is2008R2 = $true\n",
            MoveTool::PowerShell => text += "$Is2008R2 = $false\n",
            _ => {}
        }
        for template in templates {
            for line in template.lines() {
                if !line.starts_with("# shellcheck ") {
                    text += line;
                    text.push('\n');
                }
            }
            text.push('\n');
        }
        text + if self.is_powershell() { "Invoke-Main\n" } else { "main \"$@\"\n" }
    }
}
