namespace Qingjian.Cases.Collection.Ledger;

/// <summary>The balance of one case over a run of days in which nothing changed except that the late fee grew evenly. Each case has at most one such row for
/// any day, so the ledger of that day is a plain sum. Amounts are in fen.</summary>
internal sealed class FineStretch : IDivisionScoped, IOfEnterprise
{
    /// <summary>The end value for a run that has no end.</summary>
    public const int Never = int.MaxValue;

    public required string Id { get; init; }

    /// <summary>The case, or the penalty on the spot.</summary>
    [UnderSeal]
    public required string AccountId { get; init; }
    public bool OnTheSpot { get; init; }
    public required string Division { get; init; }
    public string? EnterpriseId { get; init; }

    /// <summary>The number of the decision in force on those days. Serial holds its year and sequence number, by which a bank's list is matched.</summary>
    public required string Number { get; init; }
    public required string Serial { get; init; }
    public required string Party { get; init; }
    public required string PartyKey { get; init; }

    /// <summary>Day on which the first decision was received.</summary>
    public DateOnly ImposedOn { get; init; }

    /// <summary>The deadline of the first unpaid payment; null if there is none or it is not known.</summary>
    public DateOnly? DueOn { get; init; }

    /// <summary>The first day of the run and, in UntilDay, the first day after it, as <see cref="DateOnly.DayNumber"/>.</summary>
    public int FromDay { get; init; }
    public int UntilDay { get; init; }

    /// <summary>The months of these two days, by <see cref="MonthOf"/>.</summary>
    public int FromMonth { get; init; }
    public int UntilMonth { get; init; }

    public long Imposed { get; init; }

    /// <summary>Late fee on the first day, and what each further day adds, in hundredths of a fen.</summary>
    public long Fee { get; init; }
    public long FeePerDay { get; init; }

    /// <summary>The late fee grows on these days.</summary>
    public bool Growing { get; init; }

    public long Paid { get; init; }
    public long WrittenOff { get; init; }
    public long Cancelled { get; init; }
    public long ToRefund { get; init; }

    /// <summary>What is open while the time to pay it still runs.</summary>
    public long NotYetDue { get; init; }

    /// <summary>Whether anything is still to be paid or refunded. Most queries concern only these few rows.</summary>
    public bool Unsettled { get; init; }

    /// <summary>Version of the case that it was made from.</summary>
    public long PostedVersion { get; init; }

    public static int MonthOf(DateOnly day) => (day.Year * 12) + day.Month - 1;
}

/// <summary>A receipt that was booked, so that a payment list that contains it again is rejected.</summary>
internal sealed class FineReceipt : IDivisionScoped
{
    public required string Id { get; init; }
    public required string AccountId { get; init; }
    public required string Division { get; init; }
    public required string ReceiptKey { get; init; }

    /// <summary>Number of the decision under which it was paid.</summary>
    public required string Number { get; init; }

    /// <summary>Ignores character width, blanks and case. It also ignores leading zeros, which a list loses when a spreadsheet program saves it.</summary>
    public static string KeyOf(string receiptNo) => UserInput.NameKey(receiptNo).TrimStart('0');
}
