namespace Qingjian.Host.Damage;

/// <summary>The response to requests while the database is damaged. The page is self-contained, because nobody can sign in.</summary>
internal static class DamageNotice
{
    private static readonly string Page = $"""
        <!doctype html>
        <html lang="zh-CN">
        <meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1"><title>请从备份恢复 - 清鉴</title>
        <main>
        <h1>请从备份恢复</h1>
        <p>{DatabaseDamage.Refusal.Message}</p>
        <p>手机上尚未上传的内容仍保存在手机中，恢复后可继续上传。</p>
        <p>恢复步骤见服务器上的 /usr/share/doc/qingjian/zh/backup.md 中“恢复”一节。</p>
        </main>
        </html>
        """;

    public static Task Guard(HttpContext http, RequestDelegate next)
    {
        var path = http.Request.Path;
        if (!http.RequestServices.GetRequiredService<MainDatabase>().Damage.IsFound || path == "/health/live")
            return next(http);
        http.Response.Headers.CacheControl = "no-store";
        return path.StartsWithSegments("/api") || path.StartsWithSegments("/health")
            ? DatabaseDamage.Refusal.WithStatus(StatusCodes.Status503ServiceUnavailable).ExecuteAsync(http)
            : TypedResults.Text(Page, "text/html; charset=utf-8", statusCode: StatusCodes.Status503ServiceUnavailable).ExecuteAsync(http);
    }
}
