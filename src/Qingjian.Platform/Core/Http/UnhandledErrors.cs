using System.Reflection;
using Microsoft.AspNetCore.Diagnostics;
using Microsoft.Data.Sqlite;
using Npgsql;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Platform.Core.Http;

/// <summary>The only place that turns exceptions into HTTP responses. The user gets a trace number and a sentence, and the details go to the log.</summary>
internal sealed class UnhandledErrors(ILogger<UnhandledErrors> log) : IExceptionHandler
{
    private const int KeyInSqlite = 1555,
        UniqueInSqlite = 2067;
    private const string SecondsUntilRetry = "10";

    public async ValueTask<bool> TryHandleAsync(HttpContext httpContext, Exception exception, CancellationToken ct)
    {
        if (SqliteInterrupts.IsInterrupt(exception) && httpContext.RequestAborted.IsCancellationRequested)
            return true;
        var answer = exception switch
        {
            DbUpdateConcurrencyException => Refusal.ChangedByOther,
            // Two people entered the same record at once, and a key or a unique index stopped the second.
            DbUpdateException
            {
                InnerException: SqliteException { SqliteExtendedErrorCode: KeyInSqlite or UniqueInSqlite }
                    or PostgresException { SqlState: PostgresErrorCodes.UniqueViolation }
            } => Refusal.Of("changed-by-other", "同样的内容刚被登记，本次未保存。请刷新后核对，请勿重复登记。").WithStatus(409),
            // The PostgreSQL error occurs when a search used text from a place that the text guard does not check.
            _ when exception.GetBaseException() is UnfitTextException or PostgresException { SqlState: PostgresErrorCodes.CharacterNotInRepertoire } => Refusal
                .Of("bad-request", "提交的内容中有不能保存的控制字符或残缺的字符。请删除粘贴的内容，重新输入。")
                .WithStatus(400),
            // The content is not being refused: a phone or another program sends it again later.
            ClockHeldException => Refusal.Of("clock-held", exception.Message).WithStatus(503),
            RefusedException refused => refused.Refusal,
            BadHttpRequestException { StatusCode: 413 } => BodyLimits.TooLarge(httpContext),
            BadHttpRequestException bad when Where(bad) is { } field => new Refusal(
                "bad-request",
                $"提交的内容无法识别：请检查必填项、数字和日期的格式（{field}）。",
                new Dictionary<string, string[]> { [field] = ["该项未填写、格式不正确或不应提交。"] }
            ).WithStatus(bad.StatusCode),
            BadHttpRequestException bad => Refusal.Of("bad-request", "提交的内容无法识别：请检查必填项、数字和日期的格式。").WithStatus(bad.StatusCode),
            // The first and the last day of the calendar can be typed, and date calculations on them overflow.
            ArgumentOutOfRangeException { TargetSite: { } thrower } when IsCalendarMethod(thrower) => Refusal
                .Of("bad-request", "日期过早或过晚，无法计算。请核对年份。")
                .WithStatus(400),
            _ when httpContext.RequestServices.GetService<MainDatabase>() is { Damage.IsFound: true } => DatabaseDamage.Refusal.WithStatus(503),
            // The exception's own message is not shown, because it may name a logger of another area.
            DamagedDataException => Refusal
                .Of("data-damaged", $"该时段有数据在磁盘上损坏，不能读取。请改查其他时段，并请系统管理员从备份恢复（编号 {httpContext.TraceIdentifier}）。")
                .WithStatus(500),
            _ when LostKeyException.IsCauseOf(exception) => Refusal
                .Of("key-lost", "服务器上的密封密钥丢失，加密保存的内容暂时无法读取，数据本身未丢失。请系统管理员打开“系统健康”，按提示从备份放回密钥。")
                .WithStatus(503),
            DiskReserveException => Problems.DiskReserved,
            _ when exception.IsDiskFull() => Refusal
                .Of("disk-full", "服务器的磁盘已满，本次未保存。请保留原件，告知系统管理员腾出空间后再试。")
                .WithStatus(507),
            _ when exception.IsStoreAway() => Refusal
                .Of(
                    "store-away",
                    HttpMethods.IsGet(httpContext.Request.Method) || httpContext.Request.Path == "/api/session"
                        ? $"数据库暂时不能使用，系统正在自动重连。请稍后刷新；几分钟后仍不恢复，请联系系统管理员（编号 {httpContext.TraceIdentifier}）。"
                        : "数据库暂时不能使用，暂时无法确定本次操作是否成功。请稍后先刷新核对，再决定是否重试。"
                )
                .WithStatus(503),
            _ => Refusal.Of("broken", $"系统出错，已记录（编号 {httpContext.TraceIdentifier}）。请稍后再试；反复出现请联系系统管理员。").WithStatus(500),
        };
        if (answer.Status >= 500 && exception is not ClockHeldException)
            log.LogError(exception, "Request {TraceIdentifier} broke.", httpContext.TraceIdentifier);
        // The framework has cleared the response, including its headers.
        SecurityHeaders.SetHeaders(httpContext);
        if (answer.Status == StatusCodes.Status503ServiceUnavailable)
            httpContext.Response.Headers.RetryAfter = SecondsUntilRetry;
        await answer.ExecuteAsync(httpContext);
        return true;
    }

    // An out-of-range year is thrown by a helper method outside the date types.
    private static bool IsCalendarMethod(MethodBase thrower) =>
        thrower.DeclaringType?.FullName is "System.DateOnly" or "System.DateTime" or "System.DateTimeOffset"
        || thrower.Name is "ThrowArgumentOutOfRange_BadYearMonthDay" or "ThrowArgumentOutOfRange_Year";

    // The JSON reader names the field, as in $.dueAt; the rest of its English stays in the log.
    private static string? Where(BadHttpRequestException bad) =>
        bad.InnerException is System.Text.Json.JsonException { Path: ['$', '.', .. var field] } ? field : null;
}
