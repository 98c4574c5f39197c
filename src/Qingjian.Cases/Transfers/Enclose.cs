using Qingjian.Cases.Measures;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Transfers;

internal sealed record Enclosing(
    long Version,
    [FormField("材料")] TransferMaterial Material,
    [FormField("文件", Optional = true)] IReadOnlyList<string>? FileIds,
    [FormField("未找到该材料的原因", Optional = true, MaxLength = 500, Hint = "如确无该项材料，请填写原因，原因将随材料清单送出")] string? Excuse
) : IRequest;

/// <summary>补充材料 before the delivery: adds a material that the case file lacks, or the reason why it does not exist.</summary>
internal sealed class Enclose<T>(CaseServices services, FileStore files, Materials materials) : ByHandler<T, Enclosing>(services)
    where T : Transfer
{
    protected override Rule<ProcedureRequest<T, Enclosing>>[] RequestRules =>
        [
            new(
                "required",
                "上传了文件，或写明没有的原因",
                "",
                it => it.Request.FileIds is null or [] && string.IsNullOrWhiteSpace(it.Request.Excuse),
                "请上传文件，或填写没有该项材料的原因。"
            )
            {
                Field = "fileIds",
            },
            new("material-needed", "必须随案移送的材料，不以说明代替", "", it =>
                it.Request.FileIds is null or []
                && materials.SetOf(it.Procedure) is var set
                && set.Materials.Any(rule => rule.Material == it.Request.Material && rule.Need == MaterialNeed.Always)
                    ? $"{it.Request.Material.InChinese()}必须随案移送，不能以说明代替（{CaseText.FormatArticle(set.Source)}）。"
                    : null
            )
            {
                Field = "fileIds",
            },
        ];

    protected override async Task<Refusal?> Execute(T procedure, Enclosing request, CaseWork work)
    {
        if (!(await files.AttachUploads(request.FileIds, work)).Try(out var uploads, out var why))
            return why;
        var name = request.Material.InChinese();
        procedure.Enclosures =
        [
            .. procedure.Enclosures.Where(each =>
                each.Material != request.Material || (each.Kind != EnclosureKind.Excuse && uploads.All(file => file.Id != each.Id))
            ),
            .. uploads.Count > 0
                ? uploads.Select(file => Enclosure.Of(request.Material, file))
                : [new(request.Material, EnclosureKind.Excuse, "", request.Excuse!.Trim(), Sha256: null)],
        ];
        work.AddHistory(uploads.Count > 0 ? $"补充{name}{uploads.Count}件" : $"说明没有{name}", uploads.Count > 0 ? null : request.Excuse);
        return null;
    }
}
