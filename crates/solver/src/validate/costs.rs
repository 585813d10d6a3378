//! Checks the currency and the license counts of a plan's cost settings.

use std::collections::BTreeSet;

use headroom_model::base::code;
use headroom_model::base::problem::{Place, Problem};
use headroom_model::base::sorting::inserted;
use headroom_model::base::words::counted;
use headroom_model::model::Plan;
use headroom_model::settings::EffectiveCosts;
use headroom_model::units::{count, excerpt};

pub(super) fn check_e1058_currencies(plan: &Plan, problems: &mut Vec<Problem>) {
    let Some(entered) = &plan.costs.currency else {
        return;
    };
    let parts = entered.split(|letter: char| letter.is_whitespace() || ",;/+&|()".contains(letter));
    let currencies: BTreeSet<&str> = inserted(parts.filter_map(currency));
    if currencies.len() > 1 {
        problems.push(Problem::warning(
            code::MIXED_CURRENCIES,
            Place::Field("costs.currency"),
            format!(
                "“{}” names several currencies, but all amounts are added without conversion.",
                excerpt(entered)
            ),
            "Convert all amounts to one currency.",
        ));
    }
}

/// Currency codes, each with its names and symbols.
const CURRENCIES: [(&str, &str); 16] = [
    ("EUR", "eur euro euros €"),
    ("USD", "usd dollar dollars $ us$"),
    ("GBP", "gbp pound pounds sterling £"),
    ("CHF", "chf franken franc francs sfr"),
    ("JPY", "jpy yen ¥"),
    ("CNY", "cny rmb yuan renminbi"),
    ("SEK", "sek"),
    ("NOK", "nok"),
    ("DKK", "dkk"),
    ("PLN", "pln zloty zł złoty"),
    ("CZK", "czk koruna kč"),
    ("HUF", "huf forint"),
    ("INR", "inr rupee rupees ₹"),
    ("BRL", "brl real reais r$"),
    ("CAD", "cad c$"),
    ("AUD", "aud a$"),
];

/// Other currency codes, except those that are also words.
const OTHER_CODES: &str = "AED ARS BGN CLP COP EGP GEL HKD IDR ILS ISK KES KRW KZT MAD MXN MYR NGN NZD PEN PHP PKR QAR RON \
                     RSD RUB SAR SGD THB TND TRY TWD UAH UYU VND ZAR";

/// The currency code for a word, which is an uppercase code or a name in any case. “VAT” is not a currency.
fn currency(word: &str) -> Option<&'static str> {
    let lowercase = word.to_lowercase();
    let mut currencies = CURRENCIES.iter();
    let by_name = currencies.find(|(_, names)| names.split(' ').any(|name| name == lowercase));
    by_name.map(|(code, _)| *code).or_else(|| OTHER_CODES.split(' ').find(|code| *code == word))
}

pub(super) fn check_e1059_license_counts(plan: &Plan, problems: &mut Vec<Problem>) {
    let vms = plan.vm_count();
    if let Some(windows_vms) = plan.costs.windows_vms.filter(|entered| u64::from(*entered) > vms) {
        problems.push(Problem::warning(
            code::IMPLAUSIBLE_LICENSE_COUNT,
            Place::Field("costs.windowsVms"),
            format!(
                "The cost settings specify {} with Windows Server, but the plan has only {}. All \
                 VMs count as Windows VMs.",
                counted(windows_vms.into(), "VM", "VMs"),
                count(vms)
            ),
            "Enter the number of VMs in this plan that run Windows Server.",
        ));
    }
    let processors = EffectiveCosts::from_plan(plan).processors;
    let max_cores = plan.hosts.iter().map(|host| host.cores).max();
    if let Some(cores) =
        max_cores.filter(|cores| processors.value > *cores && !processors.is_default())
    {
        problems.push(Problem::warning(
            code::IMPLAUSIBLE_LICENSE_COUNT,
            Place::Field("costs.processors"),
            format!(
                "The cost settings specify {} per host, but the largest host has only {}.",
                counted(processors.value.into(), "socket", "sockets"),
                counted(cores.into(), "core", "cores")
            ),
            "Enter the number of CPU sockets per host.",
        ));
    }
}
