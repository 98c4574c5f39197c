namespace Qingjian.Ambient.Ranking;

/// <summary>Where a bulletin stands.</summary>
internal enum QualityBulletinState
{
    [Label("草稿")]
    Draft,

    [Label("待签发", Tone.Near)]
    Submitted,

    [Label("已发布", Tone.Good)]
    Issued,

    [Label("已撤回", Tone.Paused)]
    Withdrawn,

    [Label("已作废", Tone.Paused)]
    Dropped,
}

/// <summary>环境质量通报 of a month or a year. Its figures stay as they were calculated, even if values arrive later.</summary>
internal sealed class QualityBulletin : IStateful<QualityBulletinState>, IShared
{
    public required string Id { get; init; }
    public required string Division { get; init; }

    /// <summary>The counties that it names, once it is issued.</summary>
    public string Guests { get; set; } = "";

    /// <summary>2026 or 2026-11.</summary>
    public required string Period { get; init; }
    public required string Title { get; init; }

    /// <summary>工作要求, in the bureau's own words.</summary>
    public string Remarks { get; set; } = "";
    public required RankSheet Figures { get; set; }
    public DateTimeOffset CountedAt { get; set; }
    public DateTimeOffset DraftedAt { get; init; }
    public required string DraftedByName { get; init; }

    /// <summary>Everybody who worked on the bulletin, in the format of <see cref="NameList.Of"/>. None of them may sign it.</summary>
    public string Writers { get; set; } = "";
    public DateTimeOffset StandsSince { get; set; }
    public string? Number { get; set; }
    public string? Agency { get; set; }
    public string? PaperId { get; set; }
    public DateTimeOffset? IssuedAt { get; set; }
    public string? WithdrawnReason { get; set; }
    public QualityBulletinState State { get; set; }
    public long Version { get; set; }

    public string Path => $"/quality-bulletins/{Id}";

    public void AddWriter(Caller caller) => Writers = NameList.Of([.. NameList.Split(Writers), caller.PersonId]);

    public InboxSummary DescribeForInbox() =>
        new(
            BulletinStateMachine.Type,
            "环境质量通报",
            Title,
            DraftedByName,
            State.InChinese(),
            Path,
            State switch
            {
                QualityBulletinState.Draft =>
                [
                    new InboxEntry("提交签发", StandsSince) { Permission = Permission.WriteReports, People = NameList.Split(Writers) },
                ],
                QualityBulletinState.Submitted =>
                [
                    new InboxEntry("签发并公开", StandsSince) { Permission = Permission.ApproveReports, Except = NameList.Split(Writers) },
                ],
                _ => [],
            }
        );
}
