using System.Diagnostics;
using System.Globalization;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Qingjian.Cases.Archiving;
using Qingjian.Cases.Binding;
using Qingjian.Matters;
using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Platform.Files;
using Qingjian.Registry;

namespace Qingjian.Bench;

/// <summary>The archive package of a played case, made thick with papers of four pages, photos and scans. No paper was converted before the first round.
/// The limit beside it is the time in which the file store takes the finished bytes.</summary>
internal static class PackageBench
{
    public static int Run(string[] args)
    {
        return Measure(Given(1, 25), Given(2, 40), Given(3, 500)).GetAwaiter().GetResult();

        int Given(int at, int usual) => args.Length > at ? int.Parse(args[at], CultureInfo.InvariantCulture) : usual;
    }

    private static async Task<int> Measure(int papers, int photos, int pages)
    {
        await using var installation = await CrowdInstallation.Open(1, new Dictionary<string, string?> { ["Schedule:Enabled"] = "false" });
        await using var scope = installation.Services.AsSystem();
        var all = scope.ServiceProvider;
        var (db, files) = (all.GetRequiredService<MattersDb>(), all.GetRequiredService<FileStore>());
        await (await PlayedCase.ToServed(installation, all.GetRequiredService<RegistryDb>())).Close(installation);
        await all.GetRequiredService<OpenVolumes>().Run(default);
        var piece = new DossierItem(DossierPart.Evidence, "材料", null, "演示市生态环境局", db.Today);
        var further = Enumerable
            .Range(1, papers)
            .Select(n => DossierBench.Paper(n, 20))
            .Select(docx => piece with { Docx = () => Task.FromResult(docx) })
            .ToList();
        var photo = DossierBench.Picture(3000, 2000);
        for (var n = 0; n < photos; n++)
            further.Add(piece with { File = await Stored(new MemoryStream([.. photo, .. BitConverter.GetBytes(n)]), "照片.jpg") });
        further.Add(piece with { File = await Stored(new MemoryStream(DossierBench.Scans(Math.Max(1, pages - papers * 4 - photos))), "扫描件.pdf") });

        foreach (var what in (string[])["no paper converted yet", "papers converted before"])
        {
            db.ChangeTracker.Clear();
            var volume = await db.Set<CaseVolume>().SingleAsync();
            volume.Number = "G258-SA151-0001";
            await all.GetRequiredService<Workflow<CaseVolume>>().Run<MoveVolume, MoveVolume.To>(volume, new(VolumeState.Packing, "制作档案包"), default);
            await using var own = installation.Services.AsSystem();
            var watch = Stopwatch.StartNew();
            if (await own.ServiceProvider.GetRequiredService<Packer>().Pack(volume.Id, further, default) is { } why)
                throw new InvalidOperationException(why.Message);
            var seconds = watch.Elapsed.TotalSeconds;
            var made = await db.Set<VolumeEdition>().OrderByDescending(each => each.Ordinal).FirstAsync();
            await using var zip = files.Open((await files.FindNamed([made.FileId], default))[0]);
            watch.Restart();
            await Stored(zip, "档案包.zip");
            var limit = watch.Elapsed.TotalSeconds;
            Console.WriteLine(
                FormattableString.Invariant($"{made.Pages} pages, {made.Size >> 20} MB, {what}: {seconds:0.0} s (goal 30 s); storing alone {limit:0.0} s")
            );
        }
        return 0;

        async Task<StoredFile> Stored(Stream content, string name) =>
            (await files.Save(content, name, "611000", null, long.MaxValue, default)).Try(out var stored, out var why)
                ? stored
                : throw new InvalidOperationException(why.Message);
    }
}
