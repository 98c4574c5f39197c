using System.Reflection;
using System.Text;
using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Cases;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.CauseSelection;
using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Cases.Ordinary.NoticeStage;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Ordinary.Pages;
using Qingjian.Judgement.Forms;
using Qingjian.Matters;
using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Matters.Recordings;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Lists;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Files.Sheets;
using Qingjian.Tests.Fixtures;
using Qingjian.Vocabulary;
using Shouldly;
using Xunit;
using Case = Qingjian.Cases.Ordinary.Case;

namespace Qingjian.Tests.Platform.Exports;

// An export reads less than a page does, and has the same cells.
public abstract partial class ExportTests
{
    [Fact]
    public async Task Exported_cases_have_the_cells_of_the_page_at_every_stage()
    {
        for (var stage = 0; stage < 5; stage++)
            await host.Bear(CasesModule.StateMachine, stage == 4 ? CaseState.Revoked : CaseState.Investigating, caseFile =>
            {
                caseFile.Further = [Some<Violation>() with { CauseCode = TypedBasis.Code, CauseName = "堆放废渣" }];
                caseFile.Roles = [Some<CaseRole>() with { Role = CaseRoleKind.Investigator }];
                caseFile.FiledOn = caseFile.With("ImportedOn", caseFile.FoundOn).FoundOn;
                caseFile.Report = stage >= 1 ? Some<Report>() with { Proposed = new(false, new Money(30_000), []) } : null;
                caseFile.Notice = stage >= 2 ? Some<Notice>() with { Penalty = new(false, new Money(20_000), []) } : null;
                caseFile.Decision = stage == 3 ? Some<Decision>() with { Penalty = new(false, new Money(10_000), []) } : null;
                caseFile.Undone = stage == 4 ? [Some<UndoneDecision>()] : [];
            });
        var rows = await AsOnPage<Case, ListCases.Row>("/api/cases");
        rows.Select(row => row.Fine?.Yuan).Order().ShouldBe([null, null, 10_000, 20_000, 30_000]);
        rows.ShouldAllBe(row => row.Cause.EndsWith("；堆放废渣" + TypedBasis.Mark, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Exported_inspections_and_recordings_have_the_cells_of_the_page()
    {
        foreach (var (checklist, longitude) in new (string?, double?)[] { ("水泥", 109.99), ("水泥", null), ("电镀", 109.94), (null, null) })
        {
            var task = await host.Bear(TaskStateMachine.Table, TaskState.Closed);
            var record = await host.Bear(InspectionStateMachine.Table, InspectionState.Sealed, record =>
            {
                record.With("TaskId", task.Id).Content = new()
                {
                    Longitude = 109.94,
                    Latitude = 33.87,
                    Found = true,
                    PutRight = [Some<PutRight>()],
                };
                (record.Crew, record.EndedAt, record.SealedAt, record.Sha256) = ([Some<CrewMember>()], record.StartedAt.AddHours(1), record.StartedAt, "ab");
                if (checklist is not null)
                    record.With("Checklist", new FormDefinition("id", checklist, "1", [], [])).With("ChecklistSha256", checklist);
            });
            var film = Some<Recording>().With("InspectionId", record.Id).With("StartedAt", record.StartedAt).With("Milliseconds", 1_800_000L);
            await host.InScope(async all =>
            {
                var db = all.GetRequiredService<MattersDb>();
                db.Add(film.With("Longitude", longitude!).With("Latitude", 33.87));
                await db.Commit(new AuditRecord("test.film", "inspection", record.Id, "测试"), default);
                return 0;
            });
        }
        (await AsOnPage<Inspection, ListInspections.Row>("/api/inspections")).Count(row => row.ChecklistTitle == "水泥").ShouldBe(2);
        (await AsOnPage<Inspection, ListRecordings.Row>("/api/recordings")).Count(row => row.Mismatches.Contains(MismatchKind.FarAway)).ShouldBe(1);
    }

    [Fact]
    public async Task An_export_of_ticked_rows_reads_no_others()
    {
        var (ticked, person) = (await host.Bear(TaskStateMachine.Table, TaskState.Dispatched), NewId.Make());
        await host.Bear(TaskStateMachine.Table, TaskState.Dispatched);
        using var lead = await host.As(Role.EnforcementLead, personId: person);
        (await lead.GetStringAsync($"{Tasks}&columns=number&only={ticked.Id}")).ShouldBe($"任务编号\r\n{ticked.Number}\r\n");
        var looks = await host.InScope(all =>
            all.GetRequiredService<PlatformDb>().Audit.Where(row => row.PersonId == person && row.Kind == "task.look").ToListAsync()
        );
        looks.ShouldHaveSingleItem().ObjectId.ShouldBe(ticked.Id);
    }

    [Fact]
    public void Reading_ahead_keeps_the_order_stays_near_the_writer_and_hides_no_fault()
    {
        var read = 0;
        ReadAhead.Of(AsyncEnumerable.Range(0, 3_001), default).ShouldBe(Enumerable.Range(0, 3_001));
        ReadAhead.Of(AsyncEnumerable.Range(0, 1_000_000).Select(_ => ++read), default).First().ShouldBe(1);
        read.ShouldBeLessThan(2_000);
        Should.Throw<DivideByZeroException>(() => ReadAhead.Of(AsyncEnumerable.Range(-700, 1_000).Select(number => 1 / number), default).ToList());
    }

    private static T Some<T>() => (T)BareThings.Filled(typeof(T));

    private async Task<List<TRow>> AsOnPage<T, TRow>(string list)
        where T : class
    {
        using var lead = await host.As(Role.EnforcementLead);
        var definition =
            (ListDefinition<T, TRow>)typeof(TRow).DeclaringType!.GetField("Definition", BindingFlags.Static | BindingFlags.NonPublic)!.GetValue(null)!;
        var rows = (await lead.Read(list)).GetProperty("items").Deserialize<List<TRow>>(StoredJson.Options)!;
        using var ofPage = new MemoryStream();
        SheetExport.WriteCsv(ofPage, definition.Sheet.SelectColumns(null), rows);
        Encoding.UTF8.GetString(await lead.GetByteArrayAsync($"{list}/export?format=csv")).ShouldBe(Encoding.UTF8.GetString(ofPage.ToArray()));
        return rows;
    }
}
