using System.Data.Common;
using System.Net;
using System.Security.Cryptography;
using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Matters;
using Qingjian.Matters.Complaints;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Files.EvidenceLog.Checks;
using Qingjian.Platform.Operations.Secrets;
using Qingjian.Registry.Contract;
using Qingjian.Registry.People.SignIn;
using Qingjian.Tests.Fixtures;
using Qingjian.Tests.Host.Tampering;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Secrets;

[Drives(typeof(RotateDataKey))]
public abstract class EncryptionTests(HostFixture host)
{
    private const string Keys = "/api/data-keys";

    [Fact]
    [Trait("run", "quick")]
    public async Task R21_No_marker_lies_in_a_table_of_the_house_or_in_a_refusal()
    {
        var planted = await Planted.In(host);
        var stored = await host.Stored();
        stored.ShouldContain(each => each.Value == planted.Mn);
        var seen =
            from each in stored.Concat(planted.Refusals.Select(text => (Column: "refusal", Value: text)))
            from marker in planted.Markers
            where each.Value.Contains(marker, StringComparison.Ordinal)
            select $"{marker} in {each.Column}";
        seen.ShouldBeEmpty();
    }

    [Fact]
    public async Task A_new_key_reaches_every_column_across_a_restart_and_the_house_reads_and_verifies_as_before()
    {
        var planted = await Planted.In(host);
        await host.Reencrypted();
        await Informants(2 * Reencrypt.BatchSize + 50);
        var before = await Read(planted);
        var old = host.Services.GetRequiredService<SecretBox>().Seal("from a backup");
        await Rotate("sm4");
        (await Step()).ShouldBeFalse("other programs may still write under the former key");

        host.Clock.Advance(Reencrypt.SettleTime);
        while (Number(await Part("举报人的姓名和电话"), "done") == 0)
            (await Step()).ShouldBeTrue();
        await host.Restart();
        var half = await Part("举报人的姓名和电话");
        (Number(half, "done"), half.GetProperty("finished").GetBoolean()).ShouldBe((Reencrypt.BatchSize, false));
        (await Read(planted)).ShouldBe(before);

        // A program that was frozen writes under the former key, behind the walk.
        await Sql("INSERT INTO matters_informant (id, sealed_name, sealed_phone) VALUES ('0', @p0, @p0)", old);
        await Task.WhenAll(host.Reencrypted(), host.Reencrypted());
        await host.Reencrypted();
        string[] expected =
        [
            "matters_inspection.content",
            "matters_inspection.sealed_text",
            "matters_spot_penalty.party",
            "matters_informant.sealed_phone",
            "platform_paper.content",
            "platform_paper_file.docx",
            "registry_import_part.rows",
            "registry_monitor.sealed_password",
            "registry_second_factor.secret",
        ];
        expected.ShouldBeSubsetOf(await host.AllUnderNewestKey());
        host.Services.GetRequiredService<SecretBox>().Seal("").ShouldStartWith("qj1.sm4.");
        host.Services.GetRequiredService<SecretBox>().Open(old).ShouldBe("from a backup");
        (await Read(planted)).ShouldBe(before);
        (await Show()).GetProperty("parts").EnumerateArray().ShouldAllBe(part => part.GetProperty("finished").GetBoolean());
        (await host.InScope(all => all.GetRequiredService<PlatformDb>().Audit.AnyAsync(row => row.Kind == "data-key.done"))).ShouldBeTrue();
        // The story of the penalty seeds a sealed record past the log; nothing else is at fault.
        var seeded = await host.InScope(all => all.GetRequiredService<MattersDb>().Inspections.SingleAsync(record => record.Id != planted.Record));
        var faults = (await host.Services.GetRequiredService<CheckIntegrity>().Run(default)).Faults;
        faults
            .Select(fault => $"{fault.Place} {fault.What}")
            .ShouldBe([$"matters_inspection/{seeded.Id} 封存的笔录的校验值不在存证日志中", $"matters_inspection/{seeded.Id} 封存的笔录与校验值不符"]);
    }

    [Fact]
    public async Task A_value_that_does_not_decrypt_is_counted_and_left_and_one_written_meanwhile_is_not_overwritten()
    {
        var box = host.Services.GetRequiredService<SecretBox>();
        var (read, written, damaged) = (box.Seal("read"), box.Seal("written"), box.Seal("damaged")[..^4]);
        await Sql("INSERT INTO matters_informant (id, sealed_name, sealed_phone) VALUES ('1', @p0, @p1)", written, damaged);
        var column = await host.InScope(all => Task.FromResult(EncryptedColumn.ListAll(all).Single(each => each.Name == "matters_informant.sealed_name")));
        await using (var connection = await host.Services.GetRequiredService<MainDatabase>().Open(default))
            (await column.TryReplace(connection, ["1"], read, box.Seal("read"), default)).ShouldBeFalse();

        await Rotate("aes");
        await host.Reencrypted();
        var part = await Part("举报人的姓名和电话");
        var row = await host.InScope(all => all.GetRequiredService<MattersDb>().Set<Informant>().SingleAsync(each => each.Id == "1"));
        await Sql("DELETE FROM matters_informant WHERE id = '1'");
        (Number(part, "unreadable"), part.GetProperty("finished").GetBoolean()).ShouldBe((1, true));
        (box.Open(row.SealedName), row.SealedPhone).ShouldBe(("written", damaged));
    }

    [Fact]
    public async Task Another_program_reads_under_a_new_key_at_once_and_writes_under_it_within_seconds()
    {
        using var other = ActivatorUtilities.CreateInstance<DataKeys>(host.Services);
        using var late = ActivatorUtilities.CreateInstance<DataKeys>(host.Services);
        var former = other.Newest!.Head;
        late.Newest!.Head.ShouldBe(former);
        await Rotate("aes");
        var stored = host.Services.GetRequiredService<SecretBox>().Seal("新");
        DataKey.HeadOf(stored).ShouldNotBe(former);
        other.FindByHead(DataKey.HeadOf(stored)!).Decrypt(stored).ShouldBe("新");
        host.Clock.Advance(DataKeys.CacheLifetime);
        late.Newest!.Head.ShouldBe(DataKey.HeadOf(stored));

        var ring = new Microsoft.AspNetCore.DataProtection.EphemeralDataProtectionProvider();
        using var withoutSealingKeys = new DataKeys(host.Services.GetRequiredService<IServiceScopeFactory>(), ring, host.Clock);
        Should.Throw<CryptographicException>(() => withoutSealingKeys.FindByHead(former));
    }

    [Fact]
    public async Task Only_the_security_administrator_with_the_widest_area_makes_a_key_and_a_second_click_makes_none()
    {
        using var city = await host.As(Role.SecurityAdministrator);
        using var county = await host.As(Role.SecurityAdministrator, "611002");
        using var system = await host.As(Role.SystemAdministrator);
        var request = new { after = (await Show()).GetProperty("keys").GetArrayLength(), suite = "aes" };
        (await system.PostAsJsonAsync(Keys, request)).StatusCode.ShouldBe(HttpStatusCode.Forbidden);
        (await county.PostAsJsonAsync(Keys, request).Code()).ShouldBe("data-key-of-superior");
        await city.PostAsJsonAsync(Keys, request).Done();
        (await city.PostAsJsonAsync(Keys, request)).StatusCode.ShouldBe(HttpStatusCode.Conflict);
    }

    [Fact]
    public async Task An_encrypted_column_cannot_be_compared_by_mistake()
    {
        var text = NewId.Make();
        await Should.ThrowAsync<InvalidOperationException>(() =>
            host.InScope(all => all.GetRequiredService<MattersDb>().Inspections.AnyAsync(record => record.SealedText == text))
        );
    }

    [Fact]
    public async Task The_database_refuses_to_change_or_remove_an_audit_record()
    {
        List<string> attempts = ["UPDATE platform_audit SET title = ''", "DELETE FROM platform_audit WHERE position = 1", "DELETE FROM platform_audit"];
        if (host.Services.GetRequiredService<MainDatabase>().Kind == StorageKind.Postgres)
            attempts.Add("TRUNCATE platform_audit");
        foreach (var attempt in attempts)
            (await Should.ThrowAsync<DbException>(Sql(attempt))).Message.ShouldContain("never changed or removed");
    }

    // What those who may see the markers get.
    private async Task<List<string>> Read(Planted planted)
    {
        using var lead = await host.As(Role.EnforcementLead);
        var paper = (await lead.GetAsync($"/api/spot-penalties/{planted.Penalty}").Done()).Each("papers", "id")[0];
        var (record, text) = (await lead.GetAsync($"/api/inspections/{planted.Record}").Done(), await lead.GetStringAsync($"/api/papers/{paper}"));
        var informant = await lead.Take($"/api/complaints/{planted.Complaint}", "informant", new { reason = "回访举报人" }).Done();
        var stations = host.Services.GetRequiredService<IStations>();
        await stations.Reload(default);
        System.Text.Encoding.ASCII.GetString(stations.Find(planted.Mn)!.Password.ToArray()).ShouldBe(Planted.LoggerPassword);
        (informant.Text("name"), informant.Text("phone")).ShouldBe((Planted.Informant, Planted.InformantPhone));
        record.GetRawText().ShouldContain(Planted.Witness);
        return
        [
            record.GetProperty("content").GetRawText(),
            text.Replace(host.Address.Authority, "", StringComparison.Ordinal),
            Convert.ToHexString(SHA256.HashData(await lead.GetByteArrayAsync($"/api/papers/{paper}/docx"))),
        ];
    }

    private Task<bool> Informants(int count) =>
        host.InScope(async all =>
        {
            var (db, box) = (all.GetRequiredService<MattersDb>(), all.GetRequiredService<SecretBox>());
            for (var made = 0; made < count; made++)
                db.Add(
                    new Informant
                    {
                        Id = NewId.Make(),
                        SealedName = box.Seal("某"),
                        SealedPhone = box.Seal(""),
                    }
                );
            await db.Commit(new AuditRecord("test.seed", "test", "informants", "测试数据"), default);
            return true;
        });

    private Task<bool> Step() => host.InScope(all => all.GetRequiredService<Reencrypt>().Step(default));

    private async Task<JsonElement> Show()
    {
        using var security = await host.As(Role.SecurityAdministrator);
        return await security.GetAsync(Keys).Done();
    }

    private async Task<JsonElement> Part(string title) => (await Show()).GetProperty("parts").EnumerateArray().Single(part => part.Text("title") == title);

    private static int Number(JsonElement part, string field) => part.GetProperty(field).GetInt32();

    private async Task Rotate(string suite)
    {
        using var security = await host.As(Role.SecurityAdministrator);
        await security.PostAsJsonAsync(Keys, new { after = (await Show()).GetProperty("keys").GetArrayLength(), suite }).Done();
    }

    private async Task Sql(string text, params object[] values)
    {
        await using var connection = await host.Services.GetRequiredService<MainDatabase>().Open(default);
        await using var command = Flips.Command(connection, text, values);
        await command.ExecuteNonQueryAsync();
    }
}

[Trait("run", "full")]
public sealed class EncryptionOnSqlite(SqliteHost host) : EncryptionTests(host), IClassFixture<SqliteHost>;

[Trait("run", "full")]
public sealed class EncryptionOnPostgres(PostgresHost host) : EncryptionTests(host), IClassFixture<PostgresHost>;
