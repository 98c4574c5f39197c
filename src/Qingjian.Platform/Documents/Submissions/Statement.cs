using Qingjian.Evidence.Entries;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;
using Qingjian.Platform.Documents.Papers;
using Qingjian.Platform.Documents.Papers.Issuing;

namespace Qingjian.Platform.Documents.Submissions;

/// <summary>What an enterprise states by one request.</summary>
/// <param name="bodySha256">Digest of the request's body.</param>
/// <param name="agencies">Finds the agency that receives the statement.</param>
/// <param name="enterprises">Finds the name of the enterprise that makes it.</param>
internal sealed class Statement(string bodySha256, IAgencies agencies, IEnterpriseNames enterprises)
{
    private bool receiptIssued;

    /// <summary>Id of the submission that the request signs; null when it is stated for the first time.</summary>
    public string? Signs { get; init; }

    /// <summary>Display names of the codes in the request, as its action looked them up.</summary>
    public Dictionary<string, string> Names { get; } = [];

    /// <summary>Called when the caller may sign. The same commit ends the submission and issues the receipt. A request that commits more than once gets one
    /// receipt.</summary>
    public async Task IssueReceipt(ModuleDb db, AuditRecord audit, string division, string? enterpriseId, CancellationToken ct)
    {
        if (receiptIssued)
            return;
        receiptIssued = true;
        var submission = Signs is null ? null : await db.Set<Submission>().SingleAsync(each => each.Id == Signs, ct);
        if (submission is not null)
            MarkSigned(db, submission);
        var today = db.Today;
        var agency = await agencies.FindForDivision(division, ct);
        var number = $"{agency?.DocumentPrefix}回执〔{today.Year}〕{await db.NextNumber("receipt", agency?.Division ?? "", today.Year, ct)}号";
        var content = new PaperContent(
            "RECEIPT",
            agency?.Name ?? "生态环境局",
            "报送回执",
            number,
            FactForm.BuildBlocks(
                new PaperHead(agency ?? new("", "生态环境局", "", division, "", "", ""), number, today),
                [
                    new("报送单位", enterpriseId is null ? "" : await enterprises.FindName(enterpriseId, ct) ?? ""),
                    new("事项", audit.Title),
                    new("收到时间", $"{BeijingTime.ClockOf(db.Now):yyyy-MM-dd HH:mm:ss}"),
                    new("签署人", db.Caller.Name),
                    new("填报人", submission?.FilledBy ?? db.Caller.Name),
                    new("报送内容校验值", $"SHA-256 {bodySha256}"),
                ]
            )
        ).ToJson();
        var bytes = Encoding.UTF8.GetBytes(content);
        var digest = Convert.ToHexStringLower(SHA256.HashData(bytes));
        db.Add(
            new Receipt
            {
                Id = NewId.Make(),
                Division = division,
                EnterpriseId = enterpriseId,
                Number = number,
                Title = audit.Title,
                AboutId = audit.ObjectId,
                At = db.Now,
                SignedBy = db.Caller.Name,
                FilledBy = submission?.FilledBy,
                Content = content,
                ContentSha256 = digest,
            }
        );
        audit.AddEvidence(EntryTypes.EvidenceAdded, digest, bytes.Length);
    }

    private static void MarkSigned(ModuleDb db, Submission submission)
    {
        (submission.State, submission.SignedBy, submission.DecidedAt) = (SubmissionState.Signed, db.Caller.Name, db.Now);
        db.Note(
            new AuditRecord("submission.sign", "submission", submission.Id, $"{submission.Title} 签署"),
            SubmissionState.Waiting,
            SubmissionState.Signed,
            sha256: null,
            path: null,
            detail: null,
            line: "签署",
            declared: true
        );
    }
}

/// <summary>Thrown when somebody who may not sign for the enterprise reaches the commit. Nothing was written.</summary>
internal sealed class UnsignedException(AuditRecord audit, string division, string? enterpriseId) : Exception($"{audit.Kind} has to be signed for.")
{
    public AuditRecord Act => audit;
    public string Division => division;
    public string? EnterpriseId => enterpriseId;
}
