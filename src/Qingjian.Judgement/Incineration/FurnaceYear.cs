using System.Numerics;

namespace Qingjian.Judgement.Incineration;

/// <summary>The status that marks give to an hour of a furnace.</summary>
public enum FurnaceHourKind
{
    /// <summary>Judged.</summary>
    Judged = 0,

    /// <summary>停运.</summary>
    Stopped = 1,

    /// <summary>豁免, within its account.</summary>
    Exempt = 2,

    /// <summary>CEMS维护: left out of means.</summary>
    LeftOut = 3,
}

/// <summary>An hour that at least one mark overlaps.</summary>
/// <param name="Start">Beginning, Beijing clock.</param>
/// <param name="Kind">The status of the hour.</param>
/// <param name="Free">Minutes whose 5-minute slots do not count, one bit each.</param>
/// <param name="Minutes">The number of minutes that give the hour its status; for a judged hour, those marked without effect.</param>
/// <param name="Names">Chinese names of the marks that touch it.</param>
/// <param name="Because">The explanation, in Chinese; null if the hour is judged because no mark covers enough of it.</param>
public sealed record FurnaceHour(DateTime Start, FurnaceHourKind Kind, ulong Free, int Minutes, string Names, string? Because)
{
    /// <summary>The minutes charged to the account for left-out time (CEMS维护), whatever the reason why the hour is not judged.</summary>
    public int LeftOut { get; init; }
}

/// <summary>How much of an account is used in one period.</summary>
/// <param name="Account">The account.</param>
/// <param name="Period">First day of the period.</param>
/// <param name="Used">Minutes within the allowance.</param>
/// <param name="Beyond">Marked minutes beyond it.</param>
public sealed record AccountUse(FurnaceAccount Account, DateOnly Period, int Used, int Beyond)
{
    /// <summary>Used share of the allowance, 1 when it is full.</summary>
    public decimal Share => (decimal)Used / Account.Minutes;
}

/// <summary>The hours and accounts of one furnace: Order No. 10 articles 10 and 12; an hour is exempt by ruling M31. Minutes are granted in order
/// of time; the order in which marks are given does not matter.</summary>
/// <param name="Hours">Hours that marks touch, in order.</param>
/// <param name="Accounts">Uses by account and period.</param>
public sealed record FurnaceYear(IReadOnlyDictionary<DateTime, FurnaceHour> Hours, IReadOnlyList<AccountUse> Accounts)
{
    /// <summary>Evaluates all hours that marks overlap. Pass all marks from the beginning of a period, or the use of the accounts is understated.</summary>
    /// <param name="marks">Marks of one furnace.</param>
    /// <param name="particulate">Valid converted hourly particulate mean in mg/m3, or null, by beginning of the hour.</param>
    /// <param name="rule">The rule in force.</param>
    public static FurnaceYear Calculate(IEnumerable<FurnaceMark> marks, Func<DateTime, decimal?> particulate, IncinerationRule rule)
    {
        var effectiveMarks = marks.Where(mark => mark.InTime && mark.To > mark.From && rule.FindKind(mark.Code) is not null).ToList();
        var accountUses = new Dictionary<(string, DateOnly), AccountUse>();
        var hours = new SortedDictionary<DateTime, FurnaceHour>();
        foreach (var hour in effectiveMarks.SelectMany(HoursOf).Distinct().Order())
            hours[hour] = EvaluateHour(hour, effectiveMarks, particulate(hour), rule, accountUses);
        return new(hours, [.. accountUses.Values.OrderBy(use => use.Period).ThenBy(use => use.Account.Code, StringComparer.Ordinal)]);
    }

    private static IEnumerable<DateTime> HoursOf(FurnaceMark mark)
    {
        for (var hour = mark.From.Date.AddHours(mark.From.Hour); hour < mark.To; hour = hour.AddHours(1))
            yield return hour;
    }

    private static FurnaceHour EvaluateHour(
        DateTime hour,
        List<FurnaceMark> marks,
        decimal? particulate,
        IncinerationRule rule,
        Dictionary<(string, DateOnly), AccountUse> accountUses
    )
    {
        var stoppedMask = CoveredMinutes(mark => mark.Effect == FurnaceEffect.Stopped);
        if (BitOperations.PopCount(stoppedMask) > rule.ExemptMinutes)
            return new(
                hour,
                FurnaceHourKind.Stopped,
                stoppedMask | SlotExemptMinutes(),
                BitOperations.PopCount(stoppedMask),
                JoinMarkNames(FurnaceEffect.Stopped),
                "已标记“停运”"
            )
            {
                LeftOut = RecordLeftOut(CoveredMinutes(mark => mark.Effect == FurnaceEffect.LeftOut) & ~stoppedMask),
            };

        // Exempting accounts are processed in the order of the law file. Drying, start-up and the like never overlap, because only one condition applies at a
        // time.
        ulong exempt = CoveredMinutes(mark => mark is { Effect: FurnaceEffect.Exempt, Account: null }) & ~stoppedMask;
        var grants = new List<(FurnaceAccount Account, ulong Granted, ulong Marked)>();
        string? denialReason = null;
        foreach (var account in rule.Accounts)
        {
            var marked = CoveredMinutes(mark => mark.Effect == FurnaceEffect.Exempt && mark.Account == account) & ~stoppedMask & ~exempt;
            // Too much dust, or no valid value of it: judged, and the account is not used.
            if (marked == 0)
                continue;
            if (account.ParticulateThrough is { } max && !(particulate <= max))
            {
                denialReason = particulate is null
                    ? "没有有效的颗粒物小时均值"
                    : $"颗粒物小时均值{VerdictJson.FormatNumber(particulate.Value)}超过{VerdictJson.FormatNumber(max)}mg/m³";
                continue;
            }
            var granted = TakeFirstMinutes(marked, GetMinutesLeft(account, hour, accountUses));
            if (granted != marked)
                denialReason = $"“{account.Name}”的{account.Minutes / 60}小时已经用完";
            grants.Add((account, granted, marked));
            exempt |= granted;
        }
        var maintenance = CoveredMinutes(mark => mark.Effect == FurnaceEffect.LeftOut) & ~stoppedMask & ~exempt;
        var kind =
            BitOperations.PopCount(exempt) > rule.ExemptMinutes ? FurnaceHourKind.Exempt
            : BitOperations.PopCount(exempt | maintenance) > rule.ExemptMinutes ? FurnaceHourKind.LeftOut
            : FurnaceHourKind.Judged;

        // Only hours that are not judged use the accounts. Minutes marked beyond an account are counted only if room in the account would have exempted the
        // hour.
        var wouldBeFreed = BitOperations.PopCount(grants.Aggregate(exempt | maintenance, (all, grant) => all | grant.Marked)) > rule.ExemptMinutes;
        foreach (var (account, granted, marked) in grants)
            RecordUse(account, kind == FurnaceHourKind.Judged ? 0UL : granted, wouldBeFreed ? marked & ~granted : 0UL);
        var leftOut = kind == FurnaceHourKind.Judged ? 0 : RecordLeftOut(maintenance);
        var minutes =
            kind == FurnaceHourKind.Judged
                ? CoveredMinutes(mark => mark.Effect is FurnaceEffect.Stopped or FurnaceEffect.Exempt or FurnaceEffect.LeftOut)
                : exempt | maintenance;
        return new(
            hour,
            kind,
            stoppedMask | exempt | SlotExemptMinutes(),
            BitOperations.PopCount(minutes),
            JoinMarkNames(FurnaceEffect.Stopped, FurnaceEffect.Exempt, FurnaceEffect.LeftOut),
            ExplainKind(kind)
        )
        {
            LeftOut = leftOut,
        };

        ulong CoveredMinutes(Func<FurnaceMarkKind, bool> matches) =>
            marks.Where(mark => matches(rule.FindKind(mark.Code)!)).Aggregate(0UL, (minutes, mark) => minutes | mark.GetMinuteMask(hour));

        ulong SlotExemptMinutes() =>
            CoveredMinutes(mark => mark.Effect == FurnaceEffect.Slots)
            | marks
                .Where(mark => mark.Reviewed && rule.FindKind(mark.Code)!.Effect == FurnaceEffect.ReviewedSlots)
                .Aggregate(0UL, (minutes, mark) => minutes | mark.GetMinuteMask(hour));

        int RecordLeftOut(ulong maintained)
        {
            if (maintained != 0)
                foreach (var account in rule.Accounts.Where(account => rule.Marks.Any(mark => mark.Effect == FurnaceEffect.LeftOut && mark.Account == account)))
                {
                    var within = TakeFirstMinutes(maintained, GetMinutesLeft(account, hour, accountUses));
                    RecordUse(account, within, maintained & ~within);
                }
            return BitOperations.PopCount(maintained);
        }

        void RecordUse(FurnaceAccount account, ulong within, ulong beyond)
        {
            var key = (account.Code, account.PeriodOf(hour));
            var use = accountUses.GetValueOrDefault(key) ?? new(account, key.Item2, 0, 0);
            accountUses[key] = use with { Used = use.Used + BitOperations.PopCount(within), Beyond = use.Beyond + BitOperations.PopCount(beyond) };
        }

        string JoinMarkNames(params FurnaceEffect[] effects) =>
            string.Join(
                '、',
                marks
                    .Where(mark => mark.GetMinuteMask(hour) != 0 && effects.Contains(rule.FindKind(mark.Code)!.Effect))
                    .Select(mark => rule.FindKind(mark.Code)!.Name)
                    .Distinct()
                    .Order(StringComparer.Ordinal)
            );

        string? ExplainKind(FurnaceHourKind hourKind) =>
            hourKind == FurnaceHourKind.Judged
                ? BitOperations.PopCount(minutes) > rule.ExemptMinutes
                    ? denialReason
                    : null
                : $"已标记“{JoinMarkNames(FurnaceEffect.Exempt, FurnaceEffect.LeftOut)}”"
                    + (hourKind == FurnaceHourKind.Exempt ? "，在豁免时长内" : "，不计入均值");
    }

    private static int GetMinutesLeft(FurnaceAccount account, DateTime hour, Dictionary<(string, DateOnly), AccountUse> accountUses) =>
        account.Minutes - (accountUses.GetValueOrDefault((account.Code, account.PeriodOf(hour)))?.Used ?? 0);

    private static ulong TakeFirstMinutes(ulong minutes, int max)
    {
        while (BitOperations.PopCount(minutes) > Math.Max(0, max))
            minutes &= ~(1UL << (63 - BitOperations.LeadingZeroCount(minutes)));
        return minutes;
    }
}
