using System.Text.Json;
using System.Text.Json.Nodes;
using Qingjian.Judgement.Forms;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Judgement.Forms;

/// <summary>The cases that <c>web/src/ui/answers.spec.ts</c> puts to the pages and the phone.</summary>
public class AnswerExamplesTests
{
    private sealed record Example(
        string Name,
        Dictionary<string, string> Answers,
        string[] Shown,
        string[] Faulty,
        Dictionary<string, string> Wrong,
        string[] Findings,
        Dictionary<string, string> Words
    );

    [Fact]
    public void The_server_judges_answers_as_the_phone_does()
    {
        var file = JsonNode.Parse(File.ReadAllText(Path.Combine(HostFixture.Repository, "web/src/ui/answers.examples.json")))!;
        foreach (var question in file["questions"]!.AsArray())
        foreach (var (name, value) in file["usual"]!.AsObject())
            question![name] ??= value?.DeepClone();
        var form = new FormDefinition("F", "清单", "1", [], file["questions"].Deserialize<List<FormQuestion>>(StoredJson.Options)!);
        var examples = file["cases"].Deserialize<List<Example>>(StoredJson.Options)!;
        examples.ShouldNotBeEmpty();
        foreach (var example in examples)
        {
            var answers = example.Answers.Select(each => new FormAnswer(each.Key, each.Value, "")).ToList();
            var asked = form.ListAsked(answers).Select(each => each.Question).ToList();
            var faults = form.ListFaults(answers, new HashSet<string>()).ToList();
            asked.Where(each => each.GetCondition() is not null || each.Repeat is not null).Select(each => each.Id).ShouldBe(example.Shown, example.Name);
            faults.Select(fault => fault.ItemId).ShouldBe(example.Faulty, example.Name);
            form.ListFindings(answers).Select(each => each.Question.Id).ShouldBe(example.Findings, example.Name);
            foreach (var (id, why) in example.Wrong)
                faults.ShouldContain((id, $"“{form.Find(id)!.Question}”{why}"), example.Name);
            foreach (var (id, words) in example.Words)
                form.Find(id)!.FormatAnswer(example.Answers[id]).ShouldBe(words, example.Name);
        }
    }

    // The text as the release of format 2 wrote it: digests of checklists and sealed records are taken of it.
    [Fact]
    public void A_stored_question_is_written_again_byte_for_byte()
    {
        const string stored =
            """{"id":"a","group":"","question":"问","how":"","evidence":[],"answerType":"yes_no_na","violationCodes":[],"evidenceOnNo":false,"key":true,"""
            + """ "unit":null,"choices":[],"shownWhen":{"item":"b","answers":["no"]},"article":null,"says":null,"factor":null,"sameAs":null}""";
        JsonSerializer
            .Serialize(JsonSerializer.Deserialize<FormQuestion>(stored, StoredJson.Options), StoredJson.Options)
            .ShouldBe(stored.Replace(" ", "", StringComparison.Ordinal));
    }
}
