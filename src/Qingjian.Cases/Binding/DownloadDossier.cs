using Qingjian.Cases.Ordinary;
using Qingjian.Platform.Core.Audit;

namespace Qingjian.Cases.Binding;

/// <summary>Downloads the whole case file. With <c>progress=true</c> the response is JSON lines that report progress, then either a line with the name and size
/// followed by the file, or a line with the refusal. It is a single request, so it needs no state and any process may answer it.</summary>
internal static class DownloadDossier
{
    private const string ZipType = "application/zip",
        PdfType = "application/pdf";

    // Writes the file, or returns the reason why it cannot.
    private delegate Task<Refusal?> Making(Case caseFile, Stream into, Func<BindingProgress, Task> tell);

    internal sealed record Asked(string Id, MattersDb Db, Bindery Bindery, MainDatabase House, AuditTrail Trail, HttpContext Http, bool Progress = false)
    {
        public CancellationToken Stop() => Http.RequestAborted;

        // Evidence may be videos, so temporary files are made on the installation's disk.
        public FileStream Scratch() => TemporaryFile.Open(Path.Combine(House.Folder, "tmp"));
    }

    public static void Map(RouteGroupBuilder cases)
    {
        cases.MapGet("/{id}/dossier", Zip).Requires(Permission.ReadCases).Produces<string>(StatusCodes.Status200OK, ZipType).WithSummary("下载案卷");
        cases.MapGet("/{id}/dossier/pdf", Pdf).Requires(Permission.ReadCases).Produces<string>(StatusCodes.Status200OK, PdfType).WithSummary("下载案卷（PDF）");
        cases
            .MapGet("/{id}/dossier/court", Court)
            .Requires(Permission.ReadCases)
            .Produces<string>(StatusCodes.Status200OK, ZipType)
            .WithSummary("下载提交法院的案卷");
    }

    private static Task<Outcome<IResult>> Zip([AsParameters] Asked asked) =>
        Answer(asked, "案卷", ".zip", async (caseFile, into, _) =>
        {
            await asked.Bindery.Zip(caseFile, into, asked.Stop());
            return null;
        });

    private static Task<Outcome<IResult>> Pdf([AsParameters] Asked asked) =>
        Answer(asked, "案卷", ".pdf", async (caseFile, into, tell) =>
        {
            if (!(await asked.Bindery.Pdf(caseFile, tell, asked.Stop())).Try(out var pdf, out var why))
                return why;
            await into.WriteAsync(pdf, asked.Stop());
            return null;
        });

    private static Task<Outcome<IResult>> Court([AsParameters] Asked asked) =>
        Answer(asked, "提交法院的案卷", " 提交法院.zip", async (caseFile, into, tell) =>
        {
            await using var scratch = asked.Scratch();
            return await asked.Bindery.ForCourt(caseFile, into, scratch, tell, asked.Stop());
        });

    private static async Task<Outcome<IResult>> Answer(Asked asked, string what, string ending, Making make)
    {
        var (response, ct) = (asked.Http.Response, asked.Stop());
        if (await asked.Db.Set<Case>().AsNoTracking().SingleOrDefaultAsync(c => c.Id == asked.Id, ct) is not { } caseFile)
            return Refusal.NotFound;
        var made = asked.Scratch();
        response.RegisterForDisposeAsync(made);
        if (await make(caseFile, made, Tell) is { } why)
        {
            await Tell(new { why.Code, Title = why.Message });
            return asked.Progress ? TypedResults.Empty : why.WithStatus(why.Code == "file-too-large" ? 422 : StatusCodes.Status503ServiceUnavailable);
        }
        await asked.Trail.Record(new AuditRecord("case.dossier", "case", caseFile.Id, $"下载{what} {caseFile.Number}"), ct);
        made.Position = 0;
        var name = Bindery.Name(caseFile) + ending;
        if (!asked.Progress)
            return TypedResults.File(made, ending == ".pdf" ? PdfType : ZipType, name);
        await Tell(new { Name = name, Size = made.Length });
        await made.CopyToAsync(response.Body, ct);
        return TypedResults.Empty;

        async Task Tell(object line)
        {
            if (!asked.Progress)
                return;
            if (!response.HasStarted)
                (response.ContentType, response.Headers["X-Accel-Buffering"]) = ("application/octet-stream", "no");
            await response.WriteAsync(JsonSerializer.Serialize(line, StoredJson.Options) + "\n", ct);
            await response.Body.FlushAsync(ct);
        }
    }
}
