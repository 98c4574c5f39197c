using Microsoft.AspNetCore.Mvc;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Documents.OfficialSeals.Seals;
using Qingjian.Platform.Documents.Papers.Issuing;
using Qingjian.Platform.Documents.Signing;
using Qingjian.Platform.Documents.Signing.Formats;
using Qingjian.Platform.Documents.Signing.Keys;

namespace Qingjian.Platform.Documents.OfficialSeals;

/// <summary>Anybody may send a PDF or OFD as the body and ask whether it was sealed here. The file is not stored. Only an unchanged file finds its paper, and
/// such a file shows the check code anyway.</summary>
internal static class CheckSealedFile
{
    public const int MaxBytes = 20 << 20;
    public const int CallsPerHour = 60;

    private static readonly TimeSpan LongestUpload = TimeSpan.FromMinutes(2);

    // Bounds the memory that the files of strangers take in this process.
    private static readonly SemaphoreSlim UploadSlots = new(8);

    /// <param name="Paper">What the check by code answers. It also counts as cancelled when it was issued anew or its matter was withdrawn.</param>
    /// <param name="Annulled">This use of the seal was annulled.</param>
    internal sealed record Answer(
        SignatureVerdict Verdict,
        string Message,
        CertificateView? Signer,
        DateTimeOffset? SignedAt,
        CheckPaper.Checked? Paper,
        bool Annulled
    );

    public static void Map(RouteGroupBuilder papers) =>
        papers
            .MapPost("/check-file", Handle)
            .Open()
            .WithMetadata(new RequestSizeLimitAttribute(MaxBytes))
            .LimitPerHour(CallsPerHour, "核验过于频繁，请一小时后再试，或改用文书上的核验码。")
            .WithSummary("核验盖有电子印章的文件，请求体为 PDF 或者 OFD 文件本身");

    private static async Task<Outcome<Answer>> Handle(HttpRequest request, PlatformDb db, SigningKeys keys, CancellationToken ct)
    {
        if (!await UploadSlots.WaitAsync(0, ct))
            return Refusal.TooMany;
        try
        {
            using var limit = CancellationTokenSource.CreateLinkedTokenSource(ct);
            limit.CancelAfter(LongestUpload);
            using var file = new MemoryStream();
            await request.Body.CopyToAsync(file, limit.Token);
            return await Check(file.ToArray(), db, keys, ct);
        }
        catch (OperationCanceledException) when (!ct.IsCancellationRequested)
        {
            return Refusal.Of("upload-slow", "文件未及时传完，请更换网络再试。").WithStatus(StatusCodes.Status408RequestTimeout);
        }
        finally
        {
            UploadSlots.Release();
        }
    }

    private static async Task<Answer> Check(byte[] file, PlatformDb db, SigningKeys keys, CancellationToken ct)
    {
        var check = await keys.Check(file, ct);
        if (check.Verdict != SignatureVerdict.Whole)
            return Unconfirmed(check.Verdict, check.Message);
        // A key can also be used outside this program, so its signature alone does not prove an approved use of the seal.
        if (
            await db.FindStampedByDigest(Convert.ToHexStringLower(SHA256.HashData(file)), ct) is not { } stamped
            || await db.Set<Paper>().IgnoreQueryFilters().AsNoTracking().FirstOrDefaultAsync(each => each.Id == stamped.PaperId, ct) is not { } paper
        )
            return Unconfirmed(
                SignatureVerdict.Foreign,
                "文件完整，用的也是本机关的证书，但系统中没有其用印记录。印章样张属于此类情况；如不是样张，请向文书上写明的机关核实。"
            );
        var head = await CheckPaper.BuildResult(db, await IssuedPapers.ToIssued(db, paper, ct), ct);
        var origin = stamped.SealName.Contains(AgencySeals.SelfMadeMark, StringComparison.Ordinal) ? "所盖的是本机关自制的印章，不是制章单位制发的。" : "";
        return new(check.Verdict, check.Message + origin, check.Signer, check.SignedAt, head, stamped.AnnulledReason is not null);
    }

    private static Answer Unconfirmed(SignatureVerdict verdict, string message) =>
        new(verdict, message, Signer: null, SignedAt: null, Paper: null, Annulled: false);
}
