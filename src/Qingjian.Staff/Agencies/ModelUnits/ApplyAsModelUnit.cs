namespace Qingjian.Staff.Agencies.ModelUnits;

/// <summary>申报: applies for the organisation of the caller's post, with its self-assessment.</summary>
internal static class ApplyAsModelUnit
{
    internal sealed record Request([FormField<ModelUnitReview>] string Statement, IReadOnlyList<ModelUnitMark> Marks);

    internal sealed record Applied(string Id);

    /// <summary>The caller's organisation, or why it cannot apply now.</summary>
    public static async Task<Outcome<OrganisationCard>> FindApplicant(StaffDb db, IPersonnel personnel, CancellationToken ct)
    {
        var unit = (await personnel.ListEmployers(ct)).FirstOrDefault(each => each.Card.Id == db.Caller.OrganisationId)?.Card;
        if (unit is null || unit.Kind == OrganisationKind.Station)
            return Refusal.Of("model-unit-no-agency", "当前岗位不属于本辖区的执法机构，请切换到申报单位的岗位。");
        var activeReviews = db.Set<ModelUnitReview>()
            .Where(each => each.State == ModelUnitState.Applied || each.State == ModelUnitState.Scored || each.State == ModelUnitState.Accepted);
        return await activeReviews.AnyAsync(each => each.OrganisationId == unit.Id, ct) ? RefuseDuplicate(unit) : unit;
    }

    public static async Task<Outcome<Applied>> Handle(
        Request request,
        StaffDb db,
        Workflow<ModelUnitReview> workflow,
        IPersonnel personnel,
        ModelUnitLaw law,
        IPostHolders holders,
        CancellationToken ct
    )
    {
        var sheet = law.On(db.Today);
        if (FormFields.Validate(request) is { } fault)
            return fault;
        if (!(await FindApplicant(db, personnel, ct)).Try(out var unit, out var why))
            return why;
        if (!ModelUnitMark.ValidateMarks(sheet.Body.Items, request.Marks, needsReasons: false).Try(out var marks, out why))
            return why;
        if (
            !(await holders.ListHolders(Permission.KeepStaffFiles, ct)).Values.Any(post =>
                FindReviewArea(unit).StartsWith(DivisionScope.Prefix(post), StringComparison.Ordinal)
            )
        )
            return Refusal.Of("model-unit-no-reviewer", "上一级机关在本系统中没有可评审的岗位，请先联系安全管理员为其设置岗位。");
        var review = new ModelUnitReview
        {
            Id = NewId.Make(),
            Division = unit.Division,
            OrganisationId = unit.Id,
            OrganisationName = unit.ShortName,
            ReviewedIn = FindReviewArea(unit),
            ApplicantId = db.Caller.PersonId,
            Statement = UserInput.Text(request.Statement),
            Lines = [.. sheet.Body.Items.Zip(marks, (item, mark) => new ModelUnitLine(item, mark.Points, mark.Note!))],
            PassPoints = sheet.Body.PassPoints,
            OwnPoints = marks.Sum(mark => mark.Points),
            AppliedAt = db.Now,
            ActedAt = db.Now,
        };
        try
        {
            await workflow.Commit(
                review,
                workflow.BeginCreate(review, "apply", $"申报，自评{review.OwnPoints}分", ct).AddEvidenceDetail(new { Sheet = sheet.Sha256, marks })
            );
        }
        catch (DbUpdateException)
        {
            // If the application is sent twice at once, the database accepts only one.
            await db.DiscardChanges();
            if ((await FindApplicant(db, personnel, ct)).Try(out _, out why))
                throw;
            return why;
        }
        return new Applied(review.Id);
    }

    private static Refusal RefuseDuplicate(OrganisationCard unit) =>
        Refusal.Of("model-unit-twice", $"{unit.ShortName}已经申报或已是示范单位，请在列表中查看。");

    // The city reviews its counties and its own team; the province its cities' bureaus.
    private static string FindReviewArea(OrganisationCard unit) =>
        (AgencyTree.LevelOf(unit), unit.Kind) switch
        {
            (AgencyLevel.Province, OrganisationKind.Bureau) => "000000",
            (AgencyLevel.City, OrganisationKind.Bureau) => $"{unit.Division[..2]}0000",
            _ => $"{unit.Division[..4]}00",
        };
}
