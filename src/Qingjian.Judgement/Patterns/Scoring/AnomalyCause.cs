using Qingjian.Judgement.Rules;

namespace Qingjian.Judgement.Patterns.Scoring;

/// <summary>What the hits of a cause point at.</summary>
public enum AnomalyKind
{
    /// <summary>Somebody may have interfered with the sample, the analyser, the data or the treatment.</summary>
    [Label("疑似人为干预", Tone.Orange)]
    Tampering = 1,

    /// <summary>Equipment is broken or badly maintained; the plant is asked about it.</summary>
    [Label("运维问题")]
    Maintenance = 2,
}

/// <summary>A cause that several checks indicate. The hits of one outlet and cause make one matter.</summary>
/// <param name="Code">Stable, in lower case.</param>
/// <param name="Name">Chinese.</param>
/// <param name="Kind">Tampering or maintenance.</param>
/// <param name="Checks">Codes of its checks.</param>
public sealed record AnomalyCause(string Code, string Name, AnomalyKind Kind, IReadOnlyList<string> Checks)
{
    /// <summary>The one cause of all checks in a version that names no causes.</summary>
    public static AnomalyCause Any { get; } = new("any", "数据异常", AnomalyKind.Tampering, []);

    /// <summary>The question to the plant, in Chinese. It reveals no threshold.</summary>
    public string Ask { get; init; } = "请核对该时段的生产、治理和运维记录，说明数据异常的原因。";

    /// <summary>Hours of one factor from which a matter of maintenance may become a clue; null when it never does by itself.</summary>
    public int? ClueAfterHours { get; init; }

    internal static AnomalyCause Read(LawNode node) =>
        new(
            node.Text("code"),
            node.Text("name"),
            node.OneOf("suggests", ("tampering", AnomalyKind.Tampering), ("maintenance", AnomalyKind.Maintenance)),
            [.. node.Texts("checks")]
        )
        {
            Ask = node.Text("ask"),
            ClueAfterHours = node.IntegerOr("clue_after_hours"),
        };
}
