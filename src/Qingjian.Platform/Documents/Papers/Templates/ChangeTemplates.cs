using Qingjian.Platform.Core.Access;
using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Documents.Papers.Issuing;
using Qingjian.Platform.Files;

namespace Qingjian.Platform.Documents.Papers.Templates;

/// <summary>The legal desk uploads an edition, sets up its blanks, puts it in force, or takes it out of force. Papers that were issued stay as they
/// are.</summary>
internal static class ChangeTemplates
{
    internal sealed record Taken(string Id, int Edition);

    public static void Map(RouteGroupBuilder templates)
    {
        templates.MapPost("/kinds/{code}", Upload).Requires(Permission.LegalReview).DisableAntiforgery().WithSummary("上传一类文书的模板");
        templates.MapPut("/{id}/setup", SaveSetup).Requires(Permission.LegalReview).WithSummary("保存文书模板各个空的设置");
        templates
            .MapPost("/{id}/enact", (string id, PlatformDb db, OwnAgency ownAgency, TemplateExamples examples, ITemplateCheck check, CancellationToken ct) =>
                SetInForce(id, inForce: true, db, ownAgency, examples, check, ct)
            )
            .Requires(Permission.LegalReview)
            .WithSummary("启用文书模板");
        templates
            .MapPost("/{id}/retire", (string id, PlatformDb db, OwnAgency ownAgency, TemplateExamples examples, ITemplateCheck check, CancellationToken ct) =>
                SetInForce(id, inForce: false, db, ownAgency, examples, check, ct)
            )
            .Requires(Permission.LegalReview)
            .WithSummary("停用文书模板");
    }

    private static async Task<Outcome<Taken>> Upload(
        string code,
        IFormFile file,
        PlatformDb db,
        OwnAgency ownAgency,
        TemplateExamples examples,
        CancellationToken ct
    )
    {
        if (await ownAgency.Find(ct) is not { } agency)
            return OwnAgency.NoAgency;
        if (ownAgency.ListTemplateKinds(agency).FirstOrDefault(each => each.Code == code) is not { } kind)
            return Refusal.NotFound;
        if (ownAgency.CheckMayManage(agency) is { } notAllowed)
            return notAllowed;
        if (file.Length > TemplateFaults.MaxBytes)
            return RefuseFaults([TemplateFaults.TooLargeFault]);
        var docx = new byte[file.Length];
        await using (var sent = file.OpenReadStream())
            await sent.ReadExactlyAsync(docx, ct);
        kind = await examples.AddExample(kind, paperId: null, ct);
        if (kind.FindFaults(docx, db.Now) is [_, ..] faults)
            return RefuseFaults(faults);

        var name = UserInput.Line(Path.GetFileNameWithoutExtension(file.FileName));
        var template = new PaperTemplate
        {
            Id = NewId.Make(),
            Division = agency.Division,
            Code = code,
            Edition = await db.NextNumberAbove(0, $"template.{code}", agency.Division, 0, ct),
            FileName = $"{SentName.Sanitise(name, 80)}.docx",
            Sha256 = Convert.ToHexStringLower(SHA256.HashData(docx)),
            Docx = docx,
            Setup = kind.ProposeSetup(docx),
            UploadedByName = db.Caller.Name,
            UploadedAt = db.Now,
        };
        db.Add(template);
        await db.Commit(new AuditRecord("template.upload", "template", template.Id, $"上传文书模板：{kind.Name} 第{template.Edition}版"), ct);
        return new Taken(template.Id, template.Edition);
    }

    // Papers may have been made with an edition that was in force, so a change of it becomes a new edition.
    private static async Task<Outcome<Taken>> SaveSetup(
        string id,
        FormSetup setup,
        PlatformDb db,
        OwnAgency ownAgency,
        TemplateExamples examples,
        CancellationToken ct
    )
    {
        if (await ReadTemplates.Find(id, db, ownAgency, ct) is not var (template, kind))
            return Refusal.NotFound;
        if (ownAgency.CheckMayManage(kind.Head.Agency) is { } notAllowed)
            return notAllowed;
        kind = await examples.AddExample(kind, paperId: null, ct);
        var fields = kind.Fields.Concat(template.Setup?.Blanks.Select(blank => blank.Field).OfType<string>() ?? []).ToHashSet();
        if (setup.Check(TemplateKind.ReadLines(template.Docx), fields) is { } misfit)
            return misfit;
        if (template.PutAt is not null)
        {
            template = new PaperTemplate
            {
                Id = NewId.Make(),
                Division = template.Division,
                Code = template.Code,
                Edition = await db.NextNumberAbove(0, $"template.{template.Code}", template.Division, 0, ct),
                FileName = template.FileName,
                Sha256 = template.Sha256,
                Docx = template.Docx,
                UploadedByName = db.Caller.Name,
                UploadedAt = db.Now,
            };
            db.Add(template);
        }
        template.Setup = setup;
        await db.Commit(new AuditRecord("template.setup", "template", template.Id, $"设置文书模板：{kind.Name} 第{template.Edition}版"), ct);
        return new Taken(template.Id, template.Edition);
    }

    private static Refusal RefuseFaults(IReadOnlyList<string> faults) =>
        new Refusal("template-faults", $"模板有{faults.Count}处须修改，未保存。", new Dictionary<string, string[]> { ["file"] = [.. faults.Take(50)] });

    private static async Task<Refusal?> SetInForce(
        string id,
        bool inForce,
        PlatformDb db,
        OwnAgency ownAgency,
        TemplateExamples examples,
        ITemplateCheck check,
        CancellationToken ct
    )
    {
        if (await ReadTemplates.Find(id, db, ownAgency, ct) is not var (template, kind))
            return Refusal.NotFound;
        if (ownAgency.CheckMayManage(kind.Head.Agency) is { } notAllowed)
            return notAllowed;
        if (template.InForce == inForce)
            return Refusal.Of("template-state", $"该版本{(inForce ? "已经启用" : "未启用")}，请刷新后核对。");
        if (inForce && (await examples.AddExample(kind, paperId: null, ct)).Review(template.Docx, template.Setup).Faults is [var first, ..] faults)
            return Refusal.Of("template-incomplete", $"该版本还有{faults.Count}处须处理，不能启用。{first.Text}");
        if (inForce && await check.Check(template, kind.Head.Agency, ct) is { } refusal)
            return refusal;
        var former = db.Set<PaperTemplate>().Where(each => each.Division == template.Division && each.Code == template.Code && each.InForce);
        foreach (var each in await former.ToListAsync(ct))
            each.Switch(inForce: false, db.Now);
        if (inForce)
        {
            template.Switch(inForce: true, db.Now);
            (template.PutAt, template.PutByName) = (db.Now, db.Caller.Name);
        }
        var audit = new AuditRecord(
            inForce ? "template.enact" : "template.retire",
            "template",
            id,
            $"{(inForce ? "启用" : "停用")}文书模板：{kind.Name} 第{template.Edition}版"
        );
        await db.Commit(
            audit.AddEvidence(
                "config",
                new
                {
                    template.Code,
                    template.Edition,
                    template.Sha256,
                    template.InForce,
                    SetupSha256 = Convert.ToHexStringLower(SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(template.Setup, StoredJson.Options))),
                }
            ),
            ct
        );
        return null;
    }
}
