using Qingjian.Ambient.Laboratories.Stations;

namespace Qingjian.Ambient.Laboratories.Records;

internal enum LabSampleState
{
    [Label("分析中", Tone.Accent)]
    Received,

    [Label("待审核", Tone.Near)]
    Analysed,

    [Label("待签发", Tone.Blue)]
    Reviewed,

    [Label("已签发", Tone.Good)]
    Issued,

    [Label("已作废", Tone.Paused)]
    Void,
}

/// <summary>Who took a step, and when.</summary>
internal sealed record LabSignoff(string PersonId, string Name, DateTimeOffset At);

/// <param name="Analyses">The indexes in <see cref="LabSample.Analyses"/> of the analyses that the report covers.</param>
internal sealed record LabReport(string PaperId, string Number, IReadOnlyList<int> Analyses, LabSignoff Review, LabSignoff Signature);

/// <summary>A sample in the laboratory, from its receipt to its signed report.</summary>
[TamperEvident("lab-sample", nameof(Id))]
internal sealed class LabSample : IStateful<LabSampleState>, IHoldsFiles
{
    public required string Id { get; init; }

    /// <summary>The division of the station.</summary>
    public required string Division { get; init; }
    public required string Number { get; init; }
    public required string LaboratoryId { get; init; }
    public required string LaboratoryName { get; init; }
    public string? SiteId { get; init; }
    public string? BottleId { get; init; }

    /// <summary>Empty for the sample of a site.</summary>
    [UnderSeal, SealedWith]
    public string InspectionId { get; init; } = "";

    /// <summary>Name of the site, or the codes on the bottle.</summary>
    public required string Origin { get; init; }
    public SampleMatrix Matrix { get; init; }
    public required string Wanted { get; init; }
    public required string Condition { get; init; }
    public DateTimeOffset TakenAt { get; init; }
    public required string TakenBy { get; init; }
    public DateTimeOffset ReceivedAt { get; init; }
    public required string ReceivedBy { get; init; }

    /// <summary>Every analysis ever entered, in order. None is removed.</summary>
    public IReadOnlyList<LabAnalysis> Analyses { get; set; } = [];

    /// <summary>Why items that were asked for have no result.</summary>
    public string? Omission { get; set; }

    /// <summary>The review of the current analyses; null until they have been reviewed.</summary>
    public LabSignoff? Review { get; set; }

    /// <summary>The last report is the valid one; the earlier ones were corrected.</summary>
    public IReadOnlyList<LabReport> Reports { get; set; } = [];

    /// <summary>Why the last report is being corrected, or was.</summary>
    public string? Correction { get; set; }

    /// <summary>When the sample entered its current state.</summary>
    public DateTimeOffset Since { get; set; }
    public LabSampleState State { get; set; }
    public long Version { get; set; }

    public List<LabAnalysis> ListValidAnalyses() => [.. Analyses.Where(each => each.Struck is null)];

    /// <summary>The items that were asked for and have no result, in words; null when there are none.</summary>
    public string? DescribeMissingItems() =>
        ItemName.SplitList(Wanted).Where(item => !ListValidAnalyses().Exists(each => ItemName.IsSame(each.Item, item))).ToList() is { Count: > 0 } items
            ? string.Join("、", items)
            : null;

    /// <summary>The ids of the analysts and the reviewer, who may not take a further step.</summary>
    public List<string> ListParticipantIds() =>
        [.. ListValidAnalyses().Select(each => each.Analyst).Append(Review).OfType<LabSignoff>().Select(hand => hand.PersonId).Distinct()];

    /// <summary>Strikes out the valid analysis of an item.</summary>
    public void Strike(string item, string reason, UnitOfWork work) =>
        Analyses = [
            .. Analyses.Select(each =>
                each.Struck is null && ItemName.IsSame(each.Item, item) ? each with { Struck = new(work.Caller.Name, work.Now, UserInput.Text(reason)) } : each
            ),
        ];

    public IEnumerable<string> Files() => Analyses.SelectMany(each => each.FileIds);

    public InboxSummary DescribeForInbox() =>
        new(
            "lab-sample",
            "实验室",
            $"{Number} {Origin}",
            LaboratoryName,
            State.InChinese(),
            $"/lab-samples/{Id}",
            State switch
            {
                LabSampleState.Received => [new("录入分析", Since) { Permission = Permission.ReviewData }],
                LabSampleState.Analysed => [new("审核", Since) { Permission = Permission.ReviewData, Except = ListParticipantIds() }],
                LabSampleState.Reviewed => [new("签发", Since) { Permission = Permission.ApproveReports, Except = ListParticipantIds() }],
                _ => [],
            }
        );
}
