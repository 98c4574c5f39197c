using System.Text.Json.Serialization;

namespace Qingjian.Judgement.Forms;

/// <summary>An answer as it was given.</summary>
/// <param name="ItemId">Its question.</param>
/// <param name="Answer">As <see cref="AnswerType"/> says for each kind.</param>
/// <param name="Note">What was seen.</param>
public sealed record FormAnswer(string ItemId, string Answer, string Note)
{
    // The following properties are omitted from the JSON while null, so that records without them keep their digest.

    /// <summary>True when the officer reported finding nothing for the rest of a group at once. The answer then reads 未发现问题, not 是.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? Together { get; init; }

    /// <summary>The choices from which the note was composed, so that a page can edit it again. Only the note is authoritative.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public FormWording? Wording { get; init; }
}

/// <summary>What an officer chose and typed for a finding.</summary>
/// <param name="Facts">Labels of the chosen facts.</param>
/// <param name="Blanks">What he filled in, by the name of the blank.</param>
/// <param name="Own">His own words, which follow the chosen sentences.</param>
public sealed record FormWording(IReadOnlyList<string> Facts, IReadOnlyDictionary<string, string> Blanks, string Own);
