using System.ComponentModel.DataAnnotations;

namespace Qingjian.Judgement.Rules;

/// <summary>How far the wording of a rule can be trusted. Higher is weaker.</summary>
public enum Trust
{
    /// <summary>原文: read in the text of the source.</summary>
    Text = 0,

    /// <summary>转引: seen in a notice, a published case or a working implementation.</summary>
    SecondHand = 1,

    /// <summary>待核对原文: written from memory and not yet compared with its text; a paper that rests on it needs a confirmation by the legal desk.</summary>
    Memory = 2,
}

/// <summary>The provenance of a rule as shown to users: its <see cref="Trust"/>, or that it is a setting, which has no legal text.</summary>
public enum Provenance
{
    /// <summary>As <see cref="Trust.Text"/>.</summary>
    [Label("已核对原文", Tone.Good)]
    Text,

    /// <summary>As <see cref="Trust.SecondHand"/>.</summary>
    [Label("据转述", Tone.Near)]
    SecondHand,

    /// <summary>As <see cref="Trust.Memory"/>.</summary>
    [Label("待核对原文", Tone.Bad)]
    Memory,

    /// <summary>A default or an example of this project.</summary>
    [Label("项目默认设定")]
    Setting,

    /// <summary>A setting that the bureau made.</summary>
    [Label("本单位设定")]
    OwnSetting,
}

/// <summary>Tells the interface description that a text is a <see cref="TrustWords.Word"/>.</summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class TrustWordAttribute() : AllowedValuesAttribute("text", "second-hand", "memory");

/// <summary>Words for <see cref="Trust"/>.</summary>
public static class TrustWords
{
    /// <summary>The word shown to people.</summary>
    public static string InChinese(this Trust trust) =>
        trust switch
        {
            Trust.Text => "原文核对",
            Trust.SecondHand => "转引，未核对原文",
            Trust.Memory => "待核对原文",
            _ => throw new ArgumentOutOfRangeException(nameof(trust)),
        };

    /// <summary>Converts a trust level to the provenance shown to users.</summary>
    public static Provenance AsProvenance(this Trust trust) =>
        trust switch
        {
            Trust.Text => Provenance.Text,
            Trust.SecondHand => Provenance.SecondHand,
            _ => Provenance.Memory,
        };

    /// <summary>The word of law files and interfaces: text, second-hand, memory.</summary>
    public static string Word(this Trust trust) =>
        trust switch
        {
            Trust.Text => "text",
            Trust.SecondHand => "second-hand",
            Trust.Memory => "memory",
            _ => throw new ArgumentOutOfRangeException(nameof(trust)),
        };

    /// <summary>Reads a <see cref="Word"/>. An unknown word gets the weakest trust.</summary>
    public static Trust Read(string word) =>
        word switch
        {
            "text" => Trust.Text,
            "second-hand" => Trust.SecondHand,
            _ => Trust.Memory,
        };
}
