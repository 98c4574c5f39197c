using System.Text.Json.Nodes;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Matters.Inquiry.Tasks;

/// <summary>A city says by a law file of its own who takes a step of its linkage, and what is filled in first.</summary>
[Trait("run", "full")]
[Drives(typeof(FillStepForm))]
public sealed class StepRuleTests(StepRuleTests.CityHost host) : IClassFixture<StepRuleTests.CityHost>
{
    [Fact]
    public async Task Only_the_named_role_triages_and_only_after_its_form()
    {
        host.Clock.SetBeijing(2026, 12, 28, 9);
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        using var supervisor = await host.As(Role.SupervisionOfficer, "611000");
        var id = await scene.TaskFor(lead, (await scene.ClueFromExceedance(lead)).Id());
        var (at, triage) = ($"/api/tasks/{id}", new { priority = "normal", alert = false });
        object Answers(string answer) =>
            new
            {
                answers = new[]
                {
                    new
                    {
                        itemId = "way",
                        answer,
                        note = "",
                    },
                },
            };

        ((await lead.Box("todo")).Contains(id), (await supervisor.Box("todo")).Contains(id)).ShouldBe((false, true));
        (await lead.Take(at, "triage", triage).Code()).ShouldBe("step-of-others");
        (await lead.Take(at, "fill", Answers("夜查")).Code()).ShouldBe("step-of-others");
        (await supervisor.Take(at, "triage", triage).Code()).ShouldBe("step-form-open");
        (await supervisor.Take(at, "fill", Answers("随便")).Code()).ShouldBe("step-form");
        await supervisor.Take(at, "fill", Answers("夜查")).Done();
        await supervisor.Take(at, "triage", triage).Done();

        (await lead.GetAsync(at).Done()).GetProperty("forms")[0].GetProperty("lines")[0].GetString().ShouldBe("检查方式：夜查");
        await lead.Take(at, "dispatch", new { lead = scene.Wang, second = scene.Li }).Done();
    }

    public sealed class CityHost() : HostFixture(StorageKind.Embedded)
    {
        private string Law => Path.Combine(Folder, "law");

        protected override IEnumerable<KeyValuePair<string, string?>> Settings => [new("Storage:LawFolder", Law)];

        protected override Task<string?> Furnish()
        {
            var shipped = Path.Combine(Repository, "law");
            foreach (var file in Directory.EnumerateFiles(shipped, "*.json", SearchOption.AllDirectories))
            {
                var copy = Path.Combine(Law, Path.GetRelativePath(shipped, file));
                Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
                File.Copy(file, copy);
            }
            var own = JsonNode.Parse(File.ReadAllText(Path.Combine(Law, "task-steps", "2026-12-25.json")))!;
            own["in_force_from"] = "2026-12-27";
            own["steps"]![0]!["roles"] = JsonNode.Parse("""["supervision_officer"]""");
            own["steps"]![0]!["form"] = JsonNode.Parse(
                """[{ "id": "way", "question": "检查方式", "answer_type": "choice", "choices": ["白天", "夜查"], "key": true }]"""
            );
            File.WriteAllText(Path.Combine(Law, "task-steps", "2026-12-27.json"), own.ToJsonString());
            return base.Furnish();
        }
    }
}
