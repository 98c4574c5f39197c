using System.IO.Compression;
using System.Net;
using System.Runtime.CompilerServices;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Evidence.Bundles;
using Qingjian.Evidence.Verification;
using Qingjian.Host;
using Qingjian.Host.Backup;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Files.EvidenceLog;
using Qingjian.Platform.Files.EvidenceLog.Checks;
using Qingjian.Tests.Evidence;
using Qingjian.Tests.Evidence.Bundles;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Matters;
using Qingjian.Verifier;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Host.Tampering;

/// <summary>One installation with a sealed and amended record. A hundred bits are changed one by one, in files, rows, log, bundle and backup: each is found,
/// and its place is named. The long run changes a thousand on each store.</summary>
[Drives(typeof(RequestIntegrityCheck))]
public abstract class TamperTests(HostFixture host)
{
    private sealed record Scene(string Record, byte[] Bundle);

    private static readonly ConditionalWeakTable<HostFixture, Task<Scene>> Scenes = [];

    private static readonly (string Table, string Key, string Named, string[] Columns)[] Kept =
    [
        ("platform_evidence", "position", "platform_evidence", ["id", "type", "object_type", "object_id", "actor", "at", "sha256", "size", "salt", "content"]),
        ("platform_step", "position", "platform_step", ["id", "at", "person_id", "person_name", "post", "kind", "title", "reason", "to_state", "entry_id"]),
        ("platform_audit", "position", "platform_audit", ["at", "person_name", "title"]),
        ("platform_file", "id", "platform_file", ["sha256", "size", "by"]),
        ("platform_paper", "id", "platform_paper", ["content", "content_sha256", "docx_sha256"]),
        ("platform_paper_file", "paper_id", "platform_paper", ["docx"]),
        ("platform_checkpoint", "hour", "platform_checkpoint", ["note"]),
        ("matters_inspection", "id", "matters_inspection", ["sealed_text", "sha256", "content", "target", "started_at", "signatures"]),
        ("matters_inspection_photo", "id", "matters_inspection_photo", ["sha256", "file_id", "subject", "proves", "taken_at", "taken_by_name"]),
        ("matters_inspection_amendment", "id", "matters_inspection_amendment", ["text", "sha256"]),
    ];

    private static readonly int Times = Campaign.Size(1, 10);

    private readonly Flips flips = new(seed: 13);

    [Fact]
    public async Task Changed_bits_in_45_rows_are_found_at_their_rows()
    {
        await Whole();
        var store = host.Services.GetRequiredService<MainDatabase>();
        Kept.Sum(kept => kept.Columns.Length).ShouldBe(45);
        foreach (var (table, key, named, columns) in Kept)
        foreach (var column in Round([.. columns], columns.Length))
        {
            var (row, places) = await flips.InRow(store, table, key, column, Places);
            places.ShouldContain($"{named}/{row}", $"{table}.{column}");
        }
        await Whole();
    }

    [Fact]
    public async Task Every_column_of_a_record_its_photos_files_and_amendments_is_held_against_the_log()
    {
        await Whole();
        await EveryColumn.IsWatched(host, "platform_file", "matters_inspection", "matters_inspection_photo", "matters_inspection_amendment");
        var (row, places) = await flips.InRow(host.Services.GetRequiredService<MainDatabase>(), "matters_inspection_photo", "id", "name", Places);
        places.ShouldBe([$"matters_inspection_photo/{row}"]);
    }

    [Fact]
    public async Task A_row_that_is_gone_and_one_that_was_slipped_in_are_found_and_a_new_start_does_not_vouch_for_them()
    {
        await Whole();
        await using var connection = await host.Services.GetRequiredService<MainDatabase>().Open(default);
        await using var rename = Flips.Command(connection, "UPDATE matters_inspection_amendment SET id = 'x' || id");
        await using var undo = Flips.Command(connection, "UPDATE matters_inspection_amendment SET id = substr(id, 2)");
        await rename.ExecuteNonQueryAsync();
        await host.Migrate(DataMigration.RowEvidence);
        var faults = await EveryColumn.Faults(host);
        await undo.ExecuteNonQueryAsync();
        faults.Select(fault => fault.What).ShouldBe(["该行没有存证条目", "存证过的该行已被删除"]);
    }

    [Fact]
    [Trait("run", "quick")]
    public async Task Changed_bits_in_20_files_of_store_and_log_are_found_at_their_files()
    {
        await Whole();
        var stored = FilesBelow(Path.Combine(host.Folder, "files"));
        var log = FilesBelow(Path.Combine(host.Folder, "evidence")).Concat(FilesBelow(Path.Combine(host.Folder, "evidence-second"))).ToList();
        foreach (var path in Round(stored, 6).Concat(Round(log, 14)))
            (await flips.InFile(path, Places)).Select(place => Path.Combine(host.Folder, place)).ShouldContain(path);
        await Whole();
    }

    [Fact]
    public async Task A_log_that_is_set_back_to_an_earlier_state_disagrees_with_the_second_copy_of_its_checkpoint()
    {
        await Whole();
        var earlier = Log();
        (await host.As(Role.EnforcementLead)).Dispose();
        await Whole();
        var latest = Log();
        Put(earlier);
        var places = await Places();
        Put(latest);
        places.ShouldContain(Path.Combine(host.Folder, "evidence-second", "checkpoint"));
        await Whole();

        Dictionary<string, byte[]> Log() => FilesBelow(Path.Combine(host.Folder, "evidence")).ToDictionary(path => path, File.ReadAllBytes);

        static void Put(Dictionary<string, byte[]> files)
        {
            foreach (var (path, bytes) in files)
            {
                using var file = new FileStream(path, FileMode.Truncate, FileAccess.Write, FileShare.ReadWrite);
                file.Write(bytes);
            }
        }
    }

    [Fact]
    public async Task Changed_bits_in_15_files_of_a_backup_are_found_at_their_files()
    {
        await Whole();
        using var folder = new TemporaryFolder();
        var copy = Path.Combine(folder, "copy");
        (await CommandLine.Run(["backup", copy, "--plain", .. host.CommandSettings])).ShouldBe(0);
        (await CommandLine.Run(["check", copy])).ShouldBe(0);
        var first = FilesBelow(copy).DistinctBy(path => Path.GetRelativePath(copy, path).Split('/') is ["files", ..] ? "files" : path).ToList();
        foreach (var path in Round(first, 15))
        {
            var name = Path.GetRelativePath(copy, path);
            var report = await flips.InFile(path, () => Task.FromResult(CheckBackup.VerifyPlain(copy)));
            report.Faults.ShouldContain(fault => fault.Place == name || fault.What.Contains(name, StringComparison.Ordinal), name);
        }
    }

    [Fact]
    public async Task Changed_bits_in_20_members_of_a_bundle_are_found_at_their_members_by_command_and_page()
    {
        var bundle = (await Set()).Bundle;
        var members = SomeBundle.Members(bundle).OrderBy(member => member.Name, StringComparer.Ordinal).ToList();
        var chosen = members.FindAll(member => !member.Name.Contains('/', StringComparison.Ordinal));
        while (chosen.Count < 20 * Times)
            chosen.Add(flips.Any(members));
        var changed = chosen.ConvertAll(member => flips.In(bundle, member.Start, member.Length));
        // The id of a key does not cover its name, with which the member begins.
        chosen.Add(members.Single(member => member.Name == "keys"));
        changed.Add([.. bundle]);
        changed[^1][chosen[^1].Start] ^= 1;
        var pages = await PageScript.Check([.. changed.Select(each => (each, Array.Empty<string>()))]);
        foreach (var (member, each, page) in chosen.Zip(changed, pages))
        foreach (var places in new[] { Verify(each).Faults.Select(fault => fault.File).ToList(), page.Each("faults", "file") })
        {
            // The manifest only says where to look: what it now misnames is named.
            places.ShouldNotBeEmpty(member.Name);
            if (member.Name != "manifest.json")
                places.ShouldContain(member.Name);
        }
    }

    [Fact]
    public async Task A_bundle_says_of_each_item_what_it_is_since_when_it_is_whole_and_who_had_it()
    {
        var bundle = (await Set()).Bundle;
        var report = Verify(bundle);
        report.Faults.ShouldBeEmpty();
        var photo = report.Items.Single(item => item.Name == "窑尾脱硫设施");
        (photo.State, photo.Since).ShouldBe((ItemState.Whole, photo.Entered[0].At));
        photo.Entered.Select(step => $"{step.Who}{step.What}").ShouldBe(["王执法（EnforcementOfficer）存入系统", "王执法（EnforcementOfficer）收入笔录"]);
        photo.Later.ShouldContain(step => step.What == "笔录：封存现场检查笔录");
        (photo.Later[^1].Who, photo.Later[^1].What).ShouldBe(("支队长（EnforcementLead）", "导出笔录的证据包"));
        report.Description!.Items.Single(item => item.File == photo.File).Facts.ShouldContain(new ItemFact("证明内容", "脱硫喷淋泵停运"));

        var page = (await PageScript.Check([(bundle, [])]))[0];
        page.Each("items", "name").ShouldBe(report.Items.Select(item => item.Name));
        page.Each("items", "state").ShouldAllBe(state => state == "whole");
        page.GetProperty("items")
            .EnumerateArray()
            .Select(item => item.GetProperty("later").GetArrayLength())
            .ShouldBe(report.Items.Select(item => item.Later.Count));

        using var folder = new TemporaryFolder();
        await File.WriteAllBytesAsync(Path.Combine(folder, "bundle.zip"), bundle);
        using var said = new StringWriter();
        VerifyCommand.Run([Path.Combine(folder, "bundle.zip")], said, said).ShouldBe(0);
        said.ToString().ShouldContain($"[完好] 窑尾脱硫设施  {photo.File}\n  自 {photo.Since:yyyy-MM-dd HH:mm:ss} 起未被改动");

        using var archive = new ZipArchive(new MemoryStream(bundle));
        var index = Text(archive.GetEntry(BundleIndex.FileName)!);
        index.ShouldContain("&lt;b&gt;王执法");
        index.ShouldNotContain("<b>");
    }

    [Fact]
    public async Task What_is_taken_out_of_a_bundle_with_its_lines_of_the_manifest_is_missed()
    {
        var bundle = (await Set()).Bundle;
        var photo = Verify(bundle).Items.Single(item => item.Name == "窑尾脱硫设施").File;
        var (without, undescribed) = (Without(bundle, photo), Without(bundle, BundleDescription.FileName));
        Verify(without).Items.Single(item => item.File == photo).State.ShouldBe(ItemState.Missing);
        Verify(without).Verdict.ShouldBe(Verdict.Tampered);
        Verify(undescribed).Faults.ShouldHaveSingleItem().File.ShouldBe(BundleDescription.FileName);
        var pages = await PageScript.Check([(without, []), (undescribed, [])]);
        pages[0].Each("items", "state").Count(state => state == "missing").ShouldBe(1);
        pages[0].Each("faults", "file").ShouldContain(photo);
        pages[1].Each("faults", "file").ShouldBe([BundleDescription.FileName]);
    }

    [Fact]
    public async Task The_auditor_checks_the_house_from_the_page_and_by_the_command()
    {
        var record = (await Set()).Record;
        using var auditor = await host.As(Role.AuditAdministrator);
        using var officer = await host.As(Role.EnforcementOfficer);
        (await officer.PostAsync("/api/evidence/check", null)).StatusCode.ShouldBe(HttpStatusCode.Forbidden);
        (await auditor.PostAsync("/api/evidence/check", null)).StatusCode.ShouldBe(HttpStatusCode.OK);
        (await auditor.PostAsync("/api/evidence/check", null).Code()).ShouldBe("check-running");
        var (_, code) = await flips.InRow(host.Services.GetRequiredService<MainDatabase>(), "matters_inspection", "id", "sealed_text", () => host.InScope(
                async all =>
                {
                    await all.GetRequiredService<RunHouseChecks>().Run(default);
                    return await CommandLine.Run(["check", .. host.CommandSettings]);
                }
            ));
        code.ShouldBe(1);
        var result = (await auditor.GetFromJsonAsync<JsonElement>("/api/evidence/check")).GetProperty("check").GetProperty("result");
        result.Each("faults", "subject").Distinct().ShouldBe([$"inspection/{record}"]);
        (await CommandLine.Run(["check", .. host.CommandSettings])).ShouldBe(0);
    }

    private async Task Whole()
    {
        await Set();
        await host.InScope(all => all.GetRequiredService<AuditBatches>().EnterNextBatch(default));
        var sequencer = host.Services.GetRequiredService<Sequencer>();
        await sequencer.CatchUp(default);
        await sequencer.SignUpTo(host.Services.GetRequiredService<LocalEvidenceLog>().Current!.Size - 1, default);
        (await host.Services.GetRequiredService<CheckIntegrity>().Run(default)).Faults.ShouldBeEmpty();
    }

    private async Task<List<string>> Places() =>
        [.. (await host.Services.GetRequiredService<CheckIntegrity>().Run(default)).Faults.Select(fault => fault.Place)];

    private Task<Scene> Set() => Scenes.GetValue(host, _ => Inspect());

    private async Task<Scene> Inspect()
    {
        var scene = await MattersScene.Set(host);
        using var lead = await scene.Lead();
        using var wang = await scene.Officer(scene.Wang, "王执法");
        using var marked = await scene.Officer(scene.Wang, "<b>王执法");
        var task = await scene.TaskFor(lead, (await scene.ClueFromExceedance(lead)).GetProperty("id").GetString()!);
        await scene.Accepted(lead, wang, task);
        var record = await scene.Arrived(wang, task);
        await scene.Filled(wang, record);
        (await scene.Seal(wang, record)).StatusCode.ShouldBe(HttpStatusCode.OK);
        host.Clock.Advance(TimeSpan.FromMinutes(5));
        await MattersScene.Post(marked, $"/api/inspections/{record}/amendments", new { reason = "笔误", text = "“三小时”更正为“两小时四十分”" });
        await host.DeliverEvents();
        await lead.GetByteArrayAsync($"/api/evidence/inspection/{record}/bundle");
        return new Scene(record, await wang.GetByteArrayAsync($"/api/evidence/inspection/{record}/bundle"));
    }

    private static List<string> FilesBelow(string folder) =>
        [.. Directory.EnumerateFiles(folder, "*", SearchOption.AllDirectories).Where(path => new FileInfo(path).Length > 0).Order(StringComparer.Ordinal)];

    private static IEnumerable<string> Round(List<string> places, int turns) => Enumerable.Range(0, turns * Times).Select(turn => places[turn % places.Count]);

    private static VerificationReport Verify(byte[] bundle)
    {
        var report = new VerificationReport();
        BundleVerification.Run(new MemoryStream(bundle), [], report);
        return report;
    }

    private static string Text(ZipArchiveEntry member)
    {
        using var reader = new StreamReader(member.Open());
        return reader.ReadToEnd();
    }

    private static byte[] Without(byte[] bundle, string file)
    {
        using var zip = new MemoryStream();
        zip.Write(bundle);
        using (var archive = new ZipArchive(zip, ZipArchiveMode.Update, leaveOpen: true))
        {
            var manifest = JsonNode.Parse(Text(archive.GetEntry("manifest.json")!))!;
            var entries = manifest["entries"]!.AsArray();
            foreach (var entry in entries.Where(entry => (string?)entry!["content"] == file).ToList())
            {
                archive.GetEntry((string)entry!["entry"]!)!.Delete();
                entries.Remove(entry);
            }
            archive.GetEntry(file)!.Delete();
            archive.GetEntry("manifest.json")!.Delete();
            using var written = archive.CreateEntry("manifest.json").Open();
            written.Write(Encoding.UTF8.GetBytes(manifest.ToJsonString()));
        }
        return zip.ToArray();
    }
}

[Trait("run", "full")]
public sealed class TamperOnSqlite(SqliteHost host) : TamperTests(host), IClassFixture<SqliteHost>;

[Retold]
public sealed class TamperOnPostgres(PostgresHost host) : TamperTests(host), IClassFixture<PostgresHost>;
