using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Judgement.Forms;

namespace Qingjian.Cases.Ordinary.Papers;

// A paper names the party before it states the facts, so the facts must not name the party again.
internal static partial class CaseText
{
    [GeneratedRegex("^(?:当事人|[该你](?:公司|单位|企业)|你（单位）)")]
    private static partial Regex Subject { get; }

    [GeneratedRegex("当事人|[该你](?:公司|单位|企业)|你（单位）")]
    private static partial Regex AnySubject { get; }

    [GeneratedRegex(
        "^(?<when>[自从在于]?(?:[0-9０-９〇一二三四五六七八九]{4} ?[-年./]|[0-9]{1,2}月)[-0-9０-９〇一二三四五六七八九十年月日时分秒点:：./至到起止以来期间前后左右许上中下午凌晨夜晚早初底旬、和及—~ ]*)[，,]?"
    )]
    private static partial Regex Dated { get; }

    /// <summary>Words the facts to follow a phrase that has named the party: without their own subject, or after a colon if they need to keep it.</summary>
    public static string AfterSubject(string facts, Party party)
    {
        var name = party.Post?.Firm ?? party.Name;
        if (WithoutSubject(facts, name) is var rest && rest != facts)
            return rest;
        if (FoundFacts.TellOfInspecting(facts))
            return $"存在下列情况：{facts}";
        if (Dated.Match(facts) is not { Success: true } dated)
            return facts;
        // A name such as 中天公司 begins with a character that a time may end with.
        var named = facts.IndexOf(name, StringComparison.Ordinal);
        var (when, act) = named > 0 && named < dated.Length ? (facts[..named], facts[named..]) : (dated.Groups["when"].Value, facts[dated.Length..]);
        if (WithoutSubject(act, name) is var done && done != act)
            return when + done.TrimStart('，', ',');
        var sentence = act.Split('。')[0];
        return AnySubject.IsMatch(sentence) || sentence.Contains(name, StringComparison.Ordinal) ? $"存在下列情况：{facts}" : facts;
    }

    // Facts that begin with the date and the inspecting agency, as a decision does, need no opening words. They must say who was inspected.
    private static string? AsInspection(string facts, Party party)
    {
        if (
            party.Post is not null
            || Dated.Match(facts) is not { Success: true } dated
            || !facts.AsSpan(dated.Length).StartsWith("我局", StringComparison.Ordinal)
        )
            return null;
        var sentence = facts.Split('。')[0];
        return AnySubject.IsMatch(sentence) || sentence.Contains(party.Name, StringComparison.Ordinal) ? facts
            : sentence.IndexOf("现场检查时", StringComparison.Ordinal) is >= 0 and var at ? facts.Insert(at, $"对{PartyAddress.Either}进行")
            : null;
    }

    private static string WithoutSubject(string words, string name) =>
        Subject.Replace(words, "") is var rest && rest.StartsWith(name, StringComparison.Ordinal) ? rest[name.Length..] : rest;
}
