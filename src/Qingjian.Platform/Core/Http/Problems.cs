namespace Qingjian.Platform.Core.Http;

/// <summary>Turns refusals into RFC 9457 problem details with a code and Chinese text.</summary>
public static class Problems
{
    /// <summary>422 with the refusal's code, text and field messages.</summary>
    public static ProblemHttpResult ToProblem(this Refusal why, int status = StatusCodes.Status422UnprocessableEntity) =>
        Make(status, why.Code, why.Message, why.Fields, why.Path);

    /// <summary>200 with what was done, or the refusal.</summary>
    public static Results<Ok<T>, ProblemHttpResult> ToAnswer<T>(this Outcome<T> outcome) =>
        outcome.Try(out var done, out var why) ? TypedResults.Ok(done) : why.ToProblem();

    /// <summary>404, the same for a missing object and for one of another area.</summary>
    public static ProblemHttpResult NotFound() => Make(404, "not-found", "没有找到这条记录，它可能已被移除，或不在您的管辖范围内。");

    /// <summary>409: somebody else changed the object meanwhile.</summary>
    public static ProblemHttpResult ChangedByOther() => Make(409, "changed-by-other", "这条记录刚被他人修改，您的修改没有保存。请刷新后核对再提交。");

    /// <summary>422: whoever looks at several enterprises has to say for which one he does this.</summary>
    internal static ProblemHttpResult ChooseEnterprise() =>
        Refusal.Of("choose-enterprise", "现在看的是多家企业，请先在页面上方选定一家，再办理该事项。").ToProblem();

    /// <summary>507: only the reserve of the disk is left.</summary>
    internal static ProblemHttpResult DiskReserved() =>
        Make(507, "disk-full", "服务器的磁盘快满了，上传和导出已经暂停，这次没有保存。请保留原件，告诉系统管理员腾出空间后再试。");

    /// <summary>429: too many at once.</summary>
    public static ProblemHttpResult Make429() => Make(429, "too-many", "现在请求太多，请稍后再试。");

    internal static ProblemHttpResult Make(int status, string code, string message, IReadOnlyDictionary<string, string[]>? fields = null, string? path = null)
    {
        var extensions = new Dictionary<string, object?> { ["code"] = code };
        if (fields is not null)
            extensions["errors"] = fields;
        if (path is not null)
            extensions["path"] = path;
        return TypedResults.Problem(title: message, statusCode: status, extensions: extensions);
    }
}
