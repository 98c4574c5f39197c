using System.Text.Json;
using System.Text.RegularExpressions;
using Qingjian.Platform.Documents.Masking;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Insight.Disclosure;

/// <summary>Sentences as officers write them: everything that tells of a private person goes, every other word stays.</summary>
public sealed partial class PublishedSentencesTests
{
    private static readonly string Data = Path.Combine(HostFixture.Repository, "tests/Qingjian.Tests/Insight/Disclosure/testdata");

    private sealed record Sentence(string Marked, string[] Persons);

    private static readonly ILookup<string, Sentence> Sentences = Read().ToLookup(each => each.Kind, each => each.Sentence);

    public static TheoryData<string> Kinds => [.. Sentences.Select(kind => kind.Key)];

    [Theory]
    [MemberData(nameof(Kinds))]
    public void What_tells_of_a_person_goes_and_all_else_stays(string kind) =>
        string.Join('\n', Sentences[kind].Select(Wrong).OfType<string>()).ShouldBeEmpty();

    [Fact]
    public void There_are_at_least_three_hundred() => Sentences.Sum(kind => kind.Count()).ShouldBeGreaterThan(300);

    /// <summary>What users of comparable systems reported; people and firms in it are invented.</summary>
    [Fact]
    public void Reported_texts_are_masked_as_they_should_have_been()
    {
        foreach (var line in File.ReadLines(Path.Combine(Data, "published-facts.jsonl")))
        {
            var reported = JsonElement.Parse(line);
            var after = Mask.MaskText(reported.GetProperty("facts").GetString()!, new([], [])).After;
            foreach (var secret in reported.GetProperty("hide").EnumerateArray())
                after.ShouldNotContain(secret.GetString()!);
            foreach (var word in reported.GetProperty("keep").EnumerateArray())
                after.ShouldContain(word.GetString()!);
        }
    }

    // Letters and digits between braces lie in hidden pieces, those between angle brackets in doubtful ones, no others in any.
    private static string? Wrong(Sentence sentence)
    {
        var plain = Marks().Replace(sentence.Marked, "");
        var masked = Mask.MaskText(plain, new([], sentence.Persons));
        var (at, place) = (0, ' ');
        foreach (var sign in sentence.Marked)
        {
            if (Marks().IsMatch(sign.ToString()))
            {
                place = sign is '}' or '>' ? ' ' : sign;
                continue;
            }
            var hit = masked.Hits.FirstOrDefault(each => at >= each.Start && at < each.Start + each.Length);
            at++;
            var right = place switch
            {
                '{' => !char.IsLetterOrDigit(sign) || hit is not null && hit.By != plain.Substring(hit.Start, hit.Length),
                '<' => hit?.Doubt is not null,
                _ => hit is null,
            };
            if (!right)
                return $"{sentence.Marked} -> {masked.After} ({string.Join('，', masked.Hits.Select(each => $"{plain.Substring(each.Start, each.Length)} {each.Kind} {each.Doubt}"))})";
        }
        return null;
    }

    private static IEnumerable<(string Kind, Sentence Sentence)> Read()
    {
        var (kind, persons) = ("", Array.Empty<string>());
        foreach (var line in File.ReadLines(Path.Combine(Data, "published-sentences.txt")))
            if (line.StartsWith("# ", StringComparison.Ordinal))
                (kind, persons) = (line[2..], []);
            else if (line.StartsWith("persons: ", StringComparison.Ordinal))
                persons = line["persons: ".Length..].Split('、');
            else if (line.Length > 0 && !line.StartsWith("//", StringComparison.Ordinal))
                yield return (kind, new(line, persons));
    }

    [GeneratedRegex("[{}<>]")]
    private static partial Regex Marks();
}
