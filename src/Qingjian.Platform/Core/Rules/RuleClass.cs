namespace Qingjian.Platform.Rules;

/// <summary>Whom a rule binds. <c>docs/decisions/0021-three-classes-of-rule.md</c> gives the reasons.</summary>
public enum RuleClass
{
    /// <summary>Who may act: permission, area, recusal, qualification, separation of duties. It binds every caller.</summary>
    [Says("谁可以办理", Tone.Blue)]
    WhoActs,

    /// <summary>What would make a step or a paper wrong: its order, its days, the law applied, the amount. It binds every caller.</summary>
    [Says("程序和内容合法", Tone.Accent)]
    Lawful,

    /// <summary>A further field or step that a released format did not ask for. A caller without <see cref="Strictness.Header"/> passes, and the
    /// history says so.</summary>
    [Says("补充的内容和手续", Tone.Near)]
    AddedLater,
}
