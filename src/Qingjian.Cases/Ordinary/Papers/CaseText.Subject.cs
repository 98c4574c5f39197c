using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Judgement.Forms;

namespace Qingjian.Cases.Ordinary.Papers;

// A paper names the party before it states the facts, so the facts must not name the party again.
internal static partial class CaseText
{
    [GeneratedRegex("^(?:当事人|[该你](?:公司|单位|企业)|你（单位）)")]
    private static partial Regex LeadingSubjectPattern { get; }

    [GeneratedRegex("当事人|[该你](?:公司|单位|企业)|你（单位）")]
    private static partial Regex AnySubjectPattern { get; }

    [GeneratedRegex(
        "^(?<when>[自从在于]?(?:[0-9０-９〇一二三四五六七八九]{4} ?[-年./]|[0-9]{1,2}月)[-0-9０-９〇一二三四五六七八九十年月日时分秒点:：./至到起止以来期间前后左右许上中下午凌晨夜晚早初底旬、和及—~ ]*)[，,]?"
    )]
    private static partial Regex LeadingDatePattern { get; }

    /// <summary>Words the facts to follow a phrase that has named the party: without their own subject, or after a colon if they need to keep it.</summary>
    public static string ContinueAfterSubject(string facts, Party party)
    {
        var name = party.Post?.Firm ?? party.Name;
        if (WithoutSubject(facts, name) is var rest && rest != facts)
            return rest;
        if (FoundFacts.DescribesInspection(facts))
            return $"存在下列情况：{facts}";
        if (LeadingDatePattern.Match(facts) is not { Success: true } dated)
            return facts;
        // A name such as 中天公司 begins with a character that a time may end with.
        var nameIndex = facts.IndexOf(name, StringComparison.Ordinal);
        var (when, act) =
            nameIndex > 0 && nameIndex < dated.Length ? (facts[..nameIndex], facts[nameIndex..]) : (dated.Groups["when"].Value, facts[dated.Length..]);
        if (WithoutSubject(act, name) is var actWithoutSubject && actWithoutSubject != act)
            return when + actWithoutSubject.TrimStart('，', ',');
        var sentence = act.Split('。')[0];
        return AnySubjectPattern.IsMatch(sentence) || sentence.Contains(name, StringComparison.Ordinal) ? $"存在下列情况：{facts}" : facts;
    }

    // Facts that begin with the date and the inspecting agency, as a decision does, need no opening words. They must say who was inspected.
    private static string? WordAsInspection(string facts, Party party)
    {
        if (
            party.Post is not null
            || LeadingDatePattern.Match(facts) is not { Success: true } dated
            || !facts.AsSpan(dated.Length).StartsWith("我局", StringComparison.Ordinal)
        )
            return null;
        var sentence = facts.Split('。')[0];
        return AnySubjectPattern.IsMatch(sentence) || sentence.Contains(party.Name, StringComparison.Ordinal) ? facts
            : sentence.IndexOf("现场检查时", StringComparison.Ordinal) is >= 0 and var at ? facts.Insert(at, $"对{PartyAddress.Either}进行")
            : null;
    }

    private static string WithoutSubject(string words, string name) =>
        LeadingSubjectPattern.Replace(words, "") is var rest && rest.StartsWith(name, StringComparison.Ordinal) ? rest[name.Length..] : rest;
}
