using Qingjian.Platform.Messaging.Messages;

namespace Qingjian.Matters.Help.Lessons;

/// <summary>发布培训 to the operating enterprises of some industries, or with a label.</summary>
internal static class PublishLesson
{
    /// <summary>More at once would keep the page waiting for minutes.</summary>
    private const int MaxEnterprises = 500;

    /// <param name="Industries">First digits of classes of GB/T 4754; empty for all.</param>
    /// <param name="Label">Label of sources; null for all.</param>
    internal sealed record Request(
        [FormField<Lesson>(Example = "例如：危险废物贮存新标准")] string Title,
        [FormField<Lesson>] string Text,
        [FormField("学习期限", DaysAhead = 365, Code = "lesson-due")] DateOnly DueOn,
        [FormField("附件", Optional = true, Hint = "课件、标准全文。")] IReadOnlyList<string> FileIds,
        [FormField("行业", Optional = true, Hint = "不选表示管辖范围内的全部在产企业。", Example = "全部行业")] IReadOnlyList<string> Industries,
        [FormField("标签", Optional = true, Example = "不按标签")] string? Label = null
    );

    /// <param name="Enterprises">The number of enterprises that received the lesson.</param>
    internal sealed record Published(int Enterprises);

    public static void Map(RouteGroupBuilder lessons)
    {
        lessons.MapPost("/", Handle).Requires(Permission.CheckOrders).WithSummary("发布企业培训");
        lessons.MapGet("/{id}/files/{fileId}", DownloadFile).Requires(Permission.ReadOrders).WithSummary("下载企业培训的材料");
    }

    private static async Task<Outcome<Published>> Handle(
        [Validated] Request request,
        MattersDb db,
        Workflow<Lesson> workflow,
        ISources sources,
        FileStore files,
        CancellationToken ct
    )
    {
        var attached = request.FileIds.Distinct().ToList();
        if ((await files.Find(attached, ct)).Count != attached.Count)
            return Refusal.OfField("file-missing", "fileIds", "部分附件未找到，请重新上传后再发布。");
        var labelledIds = request.Label is { } label ? await db.Segments.Where(m => m.Name == label).Select(m => m.EnterpriseId).ToHashSetAsync(ct) : null;
        var firms = (await sources.AllEnterprises(ct))
            .Where(firm => firm.State == EnterpriseState.Operating && labelledIds?.Contains(firm.Id) != false)
            .Where(firm => request.Industries.Count == 0 || request.Industries.Any(code => firm.Industry.StartsWith(code, StringComparison.Ordinal)))
            .ToList();
        if (firms.Count is 0 or > MaxEnterprises)
            return Refusal.OfField(
                "lesson-for",
                "industries",
                firms.Count == 0
                    ? "管辖范围内没有符合条件的在产企业，请改选行业或标签。"
                    : $"符合条件的在产企业有{firms.Count}家，一次最多{MaxEnterprises}家，请按行业或标签分批发布。"
            );
        var lessons = firms.ConvertAll(firm => new Lesson
        {
            Id = NewId.Make(),
            Division = firm.Division,
            EnterpriseId = firm.Id,
            EnterpriseName = firm.Name,
            Title = request.Title.Trim(),
            Text = request.Text.Trim(),
            FileIds = attached,
            PublishedBy = db.Caller.Name,
            PublishedAt = db.Now,
            DueAt = BeijingTime.EndOf(request.DueOn),
        });
        var work = workflow.BeginCreate(lessons[0], "publish", "发布培训", ct);
        foreach (var lesson in lessons.Skip(1))
            work.Create(lesson, "publish", "发布培训");
        foreach (var lesson in lessons)
            work.Publish(
                new OutsideNotice("lesson.published", "", "", lesson.Division, lesson.EnterpriseId, ["enterprise"])
                {
                    Path = $"/lessons/{lesson.Id}",
                    InPerson = true,
                }
            );
        await workflow.Commit(lessons[0], work);
        return new Published(lessons.Count);
    }

    // The files belong to the bureau; anyone who can see the lesson can read them through the lesson.
    private static async Task<Outcome<FileStreamHttpResult>> DownloadFile(
        string id,
        string fileId,
        MattersDb db,
        CallerContext caller,
        FileStore files,
        CancellationToken ct
    )
    {
        if (await db.Set<Lesson>().AsNoTracking().FirstOrDefaultAsync(lesson => lesson.Id == id, ct) is not { } lesson || !lesson.FileIds.Contains(fileId))
            return Refusal.NotFound;
        caller.Current = Caller.System;
        return await files.Find([fileId], ct) is [var file] ? TypedResults.File(files.Open(file), file.Type, file.Name) : Refusal.NotFound;
    }
}
