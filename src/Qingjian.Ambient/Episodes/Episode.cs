using Qingjian.Ambient.Episodes.Plan;
using Qingjian.Platform.Messaging.Messages;

namespace Qingjian.Ambient.Episodes;

internal enum EpisodeState
{
    [Label("待批准", Tone.Near)]
    Proposed,

    [Label("已启动", Tone.Accent)]
    Running,

    [Label("已解除", Tone.Good)]
    Ended,

    [Label("未启动", Tone.Paused)]
    Dropped,
}

/// <summary>重污染天气应急 of one area. The areas below it can read the episode.</summary>
internal sealed class Episode : IStateful<EpisodeState>, INumbered, IShared
{
    /// <summary>A limit chosen by this project to catch a mistyped date.</summary>
    public const int LongestDays = 30;

    /// <summary>Kind of the message to an enterprise that has an order to sign for.</summary>
    public const string OrderedMessageKind = "episode.ordered";

    public required string Id { get; init; }
    public required string Number { get; init; }
    public required string Division { get; init; }
    public required string Guests { get; init; }
    public required string AreaName { get; init; }

    /// <summary>The proposed level at first, and later the most recent level.</summary>
    public ControlLevel Level { get; set; }
    public DateTimeOffset FromAt { get; set; }

    /// <summary>When the episode will end unless it is extended, or when it ended.</summary>
    public DateTimeOffset UntilAt { get; set; }

    /// <summary>补录: the episode was announced outside this program, so it is binding from its own start time rather than from its approval here.</summary>
    public bool Recorded { get; init; }

    [FormField("会商意见", MaxLength = 1000)]
    public required string Reason { get; init; }

    /// <summary>Set only where it was proposed on a forecast of the model of an earlier release.</summary>
    public string? ForecastId { get; init; }

    /// <summary>What the forecast said when it was proposed.</summary>
    public required string ForecastSaid { get; init; }
    public required string ProposedById { get; init; }
    public required string ProposedBy { get; init; }
    public DateTimeOffset ProposedAt { get; init; }
    public IReadOnlyList<EpisodeStage> Stages { get; set; } = [];
    public EpisodeState State { get; set; }
    public long Version { get; set; }

    public InboxSummary DescribeForInbox() =>
        new(
            "episode",
            "重污染天气",
            $"{Number} {AreaName}{Level.InChinese()}预警",
            ProposedBy,
            State.InChinese(),
            $"/episodes/{Id}",
            State switch
            {
                EpisodeState.Proposed =>
                [
                    new InboxEntry("批准启动", ProposedAt)
                    {
                        Permission = Permission.ApproveReports,
                        Except = [ProposedById],
                        Due = Recorded ? null : FromAt,
                    },
                ],
                EpisodeState.Running => [new InboxEntry("解除", ProposedAt, WorkGroup.Watch) { Permission = Permission.ApproveReports, Due = UntilAt }],
                _ => [],
            }
        );

    /// <summary>Sets the end of the current level, which is also the end of the episode unless another level follows.</summary>
    public void EndStageAt(DateTimeOffset until) => (UntilAt, Stages) = (until, [.. Stages.SkipLast(1), Stages[^1] with { To = until }]);

    /// <summary>Clamps an instant to the time span of the current level.</summary>
    public DateTimeOffset ClampToStage(DateTimeOffset at) =>
        at < Stages[^1].From ? Stages[^1].From
        : at > UntilAt ? UntilAt
        : at;

    /// <summary>Sends a message to each enterprise that the current level binds, as for a supervision order.</summary>
    public void NotifyEnterprises(UnitOfWork work)
    {
        foreach (var order in Stages[^1].Cuts.Select(cut => cut.Order))
            work.Publish(
                new OutsideNotice(OrderedMessageKind, Level.ToString().ToLowerInvariant(), Number, order.Division, order.EnterpriseId, ["enterprise"])
                {
                    Path = "/control-orders",
                    InPerson = true,
                }
            );
    }

    /// <summary>Builds the event from which the orders and the alert are updated.</summary>
    public PollutionWarningChanged ToChangedEvent(UnitOfWork work, bool over = false) =>
        new(
            Id,
            Number,
            Division,
            work.Caller.Name,
            $"{work.Audit.Title}。{work.Audit.Reason}",
            over,
            [.. Stages.Select(stage => new WarningStage(stage.Id, stage.Level, stage.From, stage.To, [.. stage.Cuts.Select(cut => cut.Order)]))]
        )
        {
            Recorded = Recorded,
        };
}

/// <summary>One level of an episode, with the plan as it stood when the level was decided.</summary>
internal sealed record EpisodeStage(string Id, ControlLevel Level, DateTimeOffset From, DateTimeOffset To, IReadOnlyList<EpisodeCut> Cuts);

/// <param name="Saves">The emissions saved per day, according to the plan.</param>
internal sealed record EpisodeCut(OrderedCut Order, AirMasses Saves);
