using System.Linq.Expressions;

namespace Qingjian.Staff.Equipment;

internal enum EquipmentState
{
    [Label("在库", Tone.Accent)]
    InStore,

    [Label("借出", Tone.Blue)]
    Lent,

    [Label("送修送检", Tone.Near)]
    Repairing,

    [Label("丢失", Tone.Bad)]
    Lost,

    [Label("已报废", Tone.Paused)]
    Scrapped,
}

/// <summary>装备: one piece. The division is that of the organisation that owns it.</summary>
internal sealed class Device : IStateful<EquipmentState>, IShared
{
    /// <summary>The devices that count towards the standard. A lapsed calibration still counts, because it needs a laboratory, not a purchase.</summary>
    public static readonly Expression<Func<Device, bool>> Serviceable = device => device.State == EquipmentState.InStore || device.State == EquipmentState.Lent;

    public required string Id { get; init; }
    public required string Division { get; set; }

    /// <summary>The borrower, who sees the device even from another area.</summary>
    public string Guests { get; set; } = "";
    public required string OrganisationId { get; set; }
    public required string OrganisationName { get; set; }

    /// <summary>Unique in the installation, in capitals. Labels and records name the number, so it never changes.</summary>
    public required string Number { get; init; }

    /// <summary>The code that opens the public archive without signing in. It is not the id, which appears in the office's URLs and logs.</summary>
    public required string LabelCode { get; init; }
    public required string KindCode { get; init; }
    public required string KindName { get; init; }
    public required string ModelId { get; init; }
    public required string ModelName { get; init; }
    public string Serial { get; set; } = "";
    public string Location { get; set; } = "";
    public DateOnly? BoughtOn { get; set; }
    public Money? Price { get; set; }
    public List<DeviceRepair> Repairs { get; set; } = [];

    public bool NeedsCalibration { get; set; }
    public List<DeviceCalibration> Calibrations { get; set; } = [];

    /// <summary>The latest last day among the calibrations that are not withdrawn, for lists and reminders.</summary>
    public DateOnly? CalibratedUntil { get; set; }

    public string? BorrowerId { get; set; }
    public string? BorrowerName { get; set; }
    public string? BorrowerDivision { get; set; }
    public DateTimeOffset? DueAt { get; set; }

    public DateTimeOffset RegisteredAt { get; init; }

    /// <summary>When the device entered its current state.</summary>
    public DateTimeOffset Since { get; set; }
    public EquipmentState State { get; set; }
    public long Version { get; set; }

    public bool IsGone() => State is EquipmentState.Lost or EquipmentState.Scrapped;

    /// <summary>Records the time of a state change and clears the loan however it ends; only the history retains it.</summary>
    public void OnEnterState(DateTimeOffset now)
    {
        Since = now;
        if (State != EquipmentState.Lent)
            (BorrowerId, BorrowerName, BorrowerDivision, DueAt, Guests) = (null, null, null, null, "");
    }

    /// <summary>The total cost of the repairs whose cost is known; null where none is.</summary>
    public Money? SumRepairCosts() => Repairs.Exists(each => each.CostFen is not null) ? Repairs.Sum(each => each.CostFen ?? 0) : null;

    public void SetCalibrations(List<DeviceCalibration> calibrations) =>
        (Calibrations, CalibratedUntil) = (calibrations, calibrations.Where(each => each.WithdrawnFor is null).Max(each => (DateOnly?)each.Until));

    public CalibrationStanding CalibrationOn(DateOnly today) =>
        !NeedsCalibration ? CalibrationStanding.Exempt
        : CalibratedUntil is not { } last ? CalibrationStanding.Missing
        : last < today ? CalibrationStanding.Lapsed
        : last <= today.AddDays(DeviceStateMachine.WarningDays) ? CalibrationStanding.Lapsing
        : CalibrationStanding.Holds;

    /// <summary>Why the device's measurements on a day are not valid evidence; null when they are. A later calibration does not cover the days before
    /// it.</summary>
    public string? CheckCalibratedOn(DateOnly day)
    {
        var validUntil = Calibrations.Where(each => each.WithdrawnFor is null && each.On <= day).Max(each => (DateOnly?)each.Until);
        return !NeedsCalibration || validUntil >= day ? null
            : validUntil is { } last ? $"检定已于{BeijingTime.InChinese(last)}到期"
            : "没有当天有效的检定记录";
    }

    /// <summary>Whether a record from the device's city names it by its whole number, not as part of a longer one.</summary>
    public bool IsNamedIn(string text, string division) =>
        division.StartsWith(DivisionScope.Prefix(Division[..4]), StringComparison.Ordinal)
        && Regex.IsMatch(DeviceNumber.Normalise(text), $"(?<![A-Z0-9]-?){Regex.Escape(Number)}(?!-?[A-Z0-9])");

    public InboxSummary DescribeForInbox() =>
        new("equipment", "装备", $"{Number} {KindName}", BorrowerName ?? OrganisationName, State.InChinese(), $"/equipment/{Id}", [.. InboxEntries()])
        {
            Matter = State switch
            {
                EquipmentState.Repairing => $"{KindName}送修送检，尚未取回",
                EquipmentState.Lent => $"{KindName}借出未还",
                _ => InboxEntries().Any(entry => entry.Step == "登记检定") ? $"{KindName}到期须检定" : null,
            },
        };

    private IEnumerable<InboxEntry> InboxEntries()
    {
        if (State == EquipmentState.Repairing)
            yield return new("取回入库", Since) { Permission = Permission.KeepEquipment };
        if (State == EquipmentState.Lent)
        {
            var overdueEntry = new InboxEntry("归还", DueAt ?? Since)
            {
                Due = DueAt,
                ShowsFrom = DueAt,
                EscalatesWhenDue = true,
            };
            string[] borrower = [BorrowerId ?? ""];
            yield return overdueEntry with
            {
                Permission = Permission.KeepEquipment,
                Except = borrower,
            };
            yield return overdueEntry with
            {
                People = borrower,
                Division = BorrowerDivision,
            };
        }
        if (!NeedsCalibration || IsGone())
            yield break;
        if (CalibratedUntil is not { } last)
        {
            yield return new("登记检定", RegisteredAt) { Permission = Permission.KeepEquipment };
            yield break;
        }
        var warnFrom = BeijingTime.StartOf(last.AddDays(-DeviceStateMachine.WarningDays));
        yield return new("登记检定", warnFrom)
        {
            Permission = Permission.KeepEquipment,
            ShowsFrom = warnFrom,
            Due = BeijingTime.EndOf(last),
            EscalatesWhenDue = true,
        };
    }
}
