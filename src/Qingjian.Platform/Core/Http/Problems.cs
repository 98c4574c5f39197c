namespace Qingjian.Platform.Core.Http;

/// <summary>Writes a refusal as RFC 9457 problem details, with its code and its Chinese text.</summary>
public static class Problems
{
    /// <summary>A user who is viewing several enterprises must choose the one to act for.</summary>
    internal static readonly Refusal ChooseEnterprise = Refusal.Of("choose-enterprise", "当前显示多家企业，请先在页面上方选定一家，再办理该事项。");

    /// <summary>Only the reserve of the disk is left.</summary>
    internal static readonly Refusal DiskReserved = Refusal
        .Of("disk-full", "服务器的磁盘空间不足，上传和导出已经暂停，本次未保存。请保留原件，告知系统管理员腾出空间后再试。")
        .WithStatus(507);

    /// <summary>Answers a request with a refusal. This is for middleware; a handler returns its refusal.</summary>
    public static Task ExecuteAsync(this Refusal refusal, HttpContext http) => refusal.ToProblem().ExecuteAsync(http);

    /// <summary>Makes the HTTP result of a refusal.</summary>
    public static ProblemHttpResult ToProblem(this Refusal refusal)
    {
        var extensions = new Dictionary<string, object?> { ["code"] = refusal.Code };
        if (refusal.Fields is not null)
            extensions["errors"] = refusal.Fields;
        if (refusal.Path is not null)
            extensions["path"] = refusal.Path;
        return TypedResults.Problem(title: refusal.Message, statusCode: refusal.Status, extensions: extensions);
    }
}
