using Qingjian.Staff.Library;

namespace Qingjian.Staff.Equipment.Models;

internal static class DescribeModel
{
    internal sealed record Request(
        long Version,
        [FormField("生产厂家", Optional = true, MaxLength = 100)] string? Maker = null,
        [FormField("技术参数", Optional = true, MaxLength = 3000, Hint = "每行一项，写成“量程：0～2000 ppm”。")] string? Parameters = null,
        [FormField("故障排除", Optional = true, MaxLength = 5000, Hint = "每行一条，写成“现象：怎么办”。")] string? Troubleshooting = null,
        [FormField("操作视频", Files = true, Optional = true, Hint = "MP4格式在各种手机上都能播放。")] IReadOnlyList<string>? VideoIds = null,
        [FormField("说明书", Files = true, Optional = true)] IReadOnlyList<string>? ManualIds = null
    );

    public static async Task<Refusal?> Handle(string id, Request request, StaffDb db, GuideFiles guideFiles, CancellationToken ct)
    {
        if (await ReadModel.Find(db, id, ct) is not { } model)
            return Refusal.NotFound;
        if (!model.CanBeEditedBy(db.Caller))
            return Refusal.Of("model-of-others", "该型号的资料由其他单位维护，请联系该单位或上级修改。");
        if (FormFields.Validate(request) is { } fault)
            return fault;
        if (!(await guideFiles.ResolveFiles(request.VideoIds, model.Videos, "videoIds", ct)).Try(out var videos, out var why))
            return why;
        if (videos.Find(file => !file.Type.StartsWith("video/", StringComparison.Ordinal)) is { } nonVideo)
            return Refusal.OfField("model-video", "videoIds", $"“{nonVideo.Name}”不是视频，请放到说明书中。");
        if (!(await guideFiles.ResolveFiles(request.ManualIds, model.Manuals, "manualIds", ct)).Try(out var manuals, out why))
            return why;
        db.ExpectVersion(model, request.Version);
        (model.Maker, model.Parameters, model.Troubleshooting) = (
            UserInput.Line(request.Maker),
            UserInput.Text(request.Parameters),
            UserInput.Text(request.Troubleshooting)
        );
        (model.Videos, model.Manuals) = (videos, manuals);
        if (model.KeptBy.Length == 0)
            model.KeptBy = db.Caller.DivisionCode;
        await db.Commit(new AuditRecord("equipment-model.describe", DeviceModel.Type, id, $"修改型号资料 {model.KindName} {model.Name}"), ct);
        return null;
    }
}
