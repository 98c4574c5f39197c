namespace Qingjian.Registry.ThirdParties;

internal enum ThirdPartyState
{
    [Label("在册", Tone.Good)]
    Registered,

    [Label("禁入", Tone.Bad)]
    Barred,
}

/// <summary>第三方环保服务机构: a body that monitors, maintains devices or assesses for enterprises. A barred body cannot be named in any form of the
/// installation.</summary>
internal sealed class ThirdParty : IStateful<ThirdPartyState>, IInstallationWide, IWithdrawable
{
    public required string Id { get; init; }
    public required string Name { get; set; }

    /// <summary>The body's former names; entries made under them still refer to it.</summary>
    public IReadOnlyList<string> FormerNames { get; set; } = [];
    public IEnumerable<string> Names => [Name, .. FormerNames];
    public string? CreditCode { get; set; }

    /// <summary>What it does, e.g. 环境监测、自动监控运维.</summary>
    public required string Services { get; set; }
    public string Person { get; set; } = "";
    public string Phone { get; set; } = "";

    /// <summary>资质认定证书编号 or the like.</summary>
    public string Qualification { get; set; } = "";

    /// <summary>Last Beijing day of the qualification.</summary>
    public DateOnly? QualifiedUntil { get; set; }

    /// <summary>People who may sign its reports.</summary>
    public string Staff { get; set; } = "";
    public DateTimeOffset RegisteredAt { get; init; }
    public DateOnly? BarredOn { get; set; }

    /// <summary>Last Beijing day on which it is barred, inclusive.</summary>
    public DateOnly? BarredUntil { get; set; }
    public string BarredFor { get; set; } = "";
    public ThirdPartyState State { get; set; }
    public long Version { get; set; }

    public InboxSummary DescribeForInbox() => new("third-party", "第三方机构", Name, Services, State.InChinese(), $"/third-parties/{Id}");
}

/// <summary>From registration to a bar and back.</summary>
internal static class ThirdPartyStateMachine
{
    public static readonly StateMachine<ThirdParty, ThirdPartyState> Table = new StateMachine<ThirdParty, ThirdPartyState>("third-party", "第三方机构")
        .UserAction<EditThirdParty, EditThirdParty.Request>(
            "edit",
            "修改",
            Permission.EditSources,
            Transition.From(ThirdPartyState.Registered, ThirdPartyState.Barred)
        )
        .UserAction<BarThirdParty, BarThirdParty.Request>(
            "bar",
            "列入禁入",
            Permission.DispatchTasks,
            Transition.From(ThirdPartyState.Registered).To(ThirdPartyState.Barred)
        )
        .UserAction<ReasonRequest>("readmit", "解除禁入", Permission.DispatchTasks, Transition.From(ThirdPartyState.Barred).To(ThirdPartyState.Registered))
        .SystemAction<StateChange<ThirdParty, EndOfBar>, EndOfBar>(
            "expire",
            "禁入期满",
            Transition.From(ThirdPartyState.Barred).To(ThirdPartyState.Registered)
        );
}

/// <summary>The empty request of the action that ends an expired bar.</summary>
internal sealed record EndOfBar;
