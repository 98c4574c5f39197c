namespace Qingjian.Staff.Careers.Uniforms;

/// <summary>登记配发: issues one garment, or all garments that a person lacks or whose service life is over.</summary>
internal static class IssueUniform
{
    internal sealed record Request(
        [FormField("人员")] string PersonId,
        [FormField("气候区")] ClimateZone Zone,
        [FormField("配发日期", NotFuture = true, Code = "uniform-day")] DateOnly IssuedOn,
        [FormField("品种", Optional = true, Hint = "不选则配发全部未配发和到期的品种。数量和使用年限按气候区计算。")] string? Garment = null,
        [FormField("号型", Optional = true, MaxLength = 30, Example = "例如：175/96")] string? Size = null,
        [FormField("提前换发的理由", Optional = true, Hint = "如使用年限未满而换发，请填写。")] string? Reason = null
    );

    [Signals("people")]
    public static async Task<Refusal?> Handle([Validated] Request request, StaffDb db, IPersonnel personnel, UniformLaw law, CancellationToken ct)
    {
        if (await personnel.Find(request.PersonId, ct) is not { Left: false } person)
            return Refusal.OfField("uniform-person", "personId", "请选择管辖范围内未离岗的人员。");
        var earlierIssues = (await db.UniformIssues.AsNoTracking().Where(each => each.PersonId == person.Id).ToListAsync(ct)).ToLookup(each => each.Garment);
        if (!ChooseGarments(request, law.On(request.IssuedOn), earlierIssues).Try(out var garments, out var why))
            return why;
        foreach (var garment in garments)
        {
            var allowance = garment.FindAllowance(request.Zone)!;
            db.UniformIssues.Add(
                new()
                {
                    Id = NewId.Make(),
                    PersonId = person.Id,
                    Garment = garment.Code,
                    Name = garment.Name,
                    Zone = request.Zone,
                    Pieces = earlierIssues[garment.Code].Any() ? allowance.RenewedPieces : allowance.FirstPieces,
                    Unit = garment.Unit,
                    Size = UserInput.Line(request.Size),
                    IssuedOn = request.IssuedOn,
                    DueOn = request.IssuedOn.AddYears(allowance.ServiceYears),
                }
            );
        }
        var title = $"配发{person.Name}{(garments.Count == 1 ? garments[0].Name : $"制式服装{garments.Count}种")}";
        await db.Commit(
            new AuditRecord("uniform.issue", "person", person.Id, title) { Reason = UserInput.Text(request.Reason) is { Length: > 0 } reason ? reason : null },
            ct
        );
        return null;
    }

    [Signals("people")]
    public static async Task<Refusal?> Remove(string id, StaffDb db, IPersonnel personnel, CancellationToken ct)
    {
        var issue = await db.UniformIssues.SingleOrDefaultAsync(each => each.Id == id, ct);
        if (issue is null || await personnel.Find(issue.PersonId, ct) is not { } person)
            return Refusal.NotFound;
        db.UniformIssues.Remove(issue);
        await db.Commit(
            new AuditRecord("uniform.remove", "person", person.Id, $"删除{person.Name}{BeijingTime.InChinese(issue.IssuedOn)}配发{issue.Name}的记录"),
            ct
        );
        return null;
    }

    private static Outcome<List<Garment>> ChooseGarments(Request request, IReadOnlyList<Garment> all, ILookup<string, UniformIssue> earlierIssues)
    {
        var zoneGarments = all.Where(garment => garment.FindAllowance(request.Zone) is not null).ToList();
        if (string.IsNullOrEmpty(request.Garment))
            return zoneGarments.FindAll(IsDue) is { Count: > 0 } due
                ? due
                : Refusal.OfField("uniform-none-due", "garment", "该日没有未配发或到期的品种。如提前换发，请选择品种并填写理由。");
        if (zoneGarments.Find(garment => garment.Code == request.Garment) is not { } chosen)
            return Refusal.OfField("uniform-garment", "garment", $"{request.Zone.InChinese()}不配发该品种，请核对气候区和品种。");
        if (earlierIssues[chosen.Code].Any(each => each.IssuedOn >= request.IssuedOn))
            return Refusal.OfField("uniform-day", "issuedOn", $"{chosen.Name}在该日或之后已有配发记录，请按先后登记。");
        if (!IsDue(chosen) && UserInput.Text(request.Reason).Length == 0)
            return Refusal.OfField("uniform-early", "reason", $"{chosen.Name}的使用年限未满，提前换发请填写理由。");
        return new List<Garment> { chosen };

        bool IsDue(Garment garment) => earlierIssues[garment.Code].MaxBy(each => each.IssuedOn) is not { } last || last.DueOn <= request.IssuedOn;
    }
}
