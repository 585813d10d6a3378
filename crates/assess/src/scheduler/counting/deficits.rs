//! The VMs that all other surviving hosts must get before one host is chosen at some count.
//!
//! A table for each count replaces the sum over the hosts.

/// The counts of the surviving hosts, by the level that they must reach.
pub(super) struct Deficits {
    /// The first level in the tables.
    lowest: i64,
    /// The VMs that bring every host to each level.
    sums: Vec<i64>,
    /// For each level, a bit for each host that has at most that many VMs, by the rank of its name.
    masks: Vec<u64>,
    words: usize,
}

impl Deficits {
    /// `hosts` has the name's rank and the count of each host, and every rank is below `ranks`. The
    /// tables end where any host would need more than `vms`.
    pub(super) fn new(hosts: &[(u32, i64)], ranks: usize, vms: i64) -> Deficits {
        let counts = || hosts.iter().map(|(_, count)| *count);
        let (lowest, highest) = (counts().min().unwrap_or(0), counts().max().unwrap_or(0));
        let (levels, words) = ((highest - lowest + vms) as usize + 2, ranks.div_ceil(64));
        let (mut sums, mut masks) = (vec![0; levels], vec![0_u64; levels * words]);
        for (rank, count) in hosts {
            masks[(count - lowest) as usize * words + *rank as usize / 64] |= 1 << (rank % 64);
        }
        for level in 1..levels {
            sums[level] = sums[level - 1];
            for word in level * words..(level + 1) * words {
                sums[level] += i64::from(masks[word - words].count_ones());
                masks[word] |= masks[word - words];
            }
        }
        Deficits { lowest, sums, masks, words }
    }

    /// The VMs that the others need before a host is chosen that has reached `level`. Those with an
    /// earlier name win a tie, and so need one more.
    pub(super) fn before(&self, (rank, count): (u32, i64), level: i64) -> i64 {
        let Ok(row) = usize::try_from(level - self.lowest) else { return 0 };
        let row = row.min(self.sums.len() - 1);
        let (mask, word) = (&self.masks[row * self.words..], rank as usize / 64);
        let earlier = mask[..word].iter().map(|bits| bits.count_ones()).sum::<u32>()
            + (mask[word] & ((1 << (rank % 64)) - 1)).count_ones();
        self.sums[row] - (self.lowest + row as i64 - count).max(0) + i64::from(earlier)
    }
}
