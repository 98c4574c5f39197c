using Qingjian.Exchange.Forms;

namespace Qingjian.Exchange.OutsideEntries;

/// <summary>Sets which outside systems a bureau has to enter its matters into. A new setting for the same form replaces the old one.</summary>
internal static class SetOutsideSystem
{
    internal sealed record Request(
        [FormField("系统", Hint = "如无合适的选项，请先在“上报报表”中添加栏目")] string Form,
        [FormField("起算日期")] string DayField,
        [FormField("录入时限（工作日）", Min = 0, Max = 60, Hint = "按上级的要求填写")] int WorkingDays,
        [FormField("起录日期", Hint = "此前的事项不列入")] DateOnly Since,
        [FormField("由专人录入", Optional = true, Picker = Picker.ColleagueId, Hint = "不填时，由各事项的承办人员录入")] string? PersonId = null,
        [FormField("对方系统可以上传表格")] bool TakesFile = false,
        [FormField("停用")] bool Stopped = false
    );

    /// <param name="Area">Name of the area whose bureau has set it.</param>
    /// <param name="Own">The setting belongs to the caller's bureau.</param>
    internal sealed record Row(string Area, bool Own, Request Set, string? PersonName);

    /// <param name="Days">The fields from which the time may run.</param>
    internal sealed record Offer(string Form, IReadOnlyList<string> Days);

    internal sealed record View(IReadOnlyList<Row> Systems, IReadOnlyList<Offer> Forms);

    public static async Task<Ok<View>> ListSystems(ExchangeDb db, UpwardForms forms, IDivisions divisions, CancellationToken ct)
    {
        var systems = await db.Systems.AsNoTracking().OrderBy(one => one.FormName).ThenBy(one => one.Area).ToListAsync(ct);
        var rows =
            from one in systems
            where forms.IsRelatedArea(DivisionScope.Prefix(one.Area))
            let set = new Request(one.FormName, one.DayField, one.WorkingDays, one.Since, one.PersonId, one.TakesFile, one.Stopped)
            select new Row(divisions.Find(one.Area)?.Name ?? one.Area, one.Area == db.Caller.DivisionCode, set, one.PersonName);
        return TypedResults.Ok(new View([.. rows], await ListOffers(forms, ct)));
    }

    public static async Task<Refusal?> Handle(
        [Validated] Request request,
        ExchangeDb db,
        UpwardForms forms,
        IOfficers officers,
        LiveSignals live,
        CancellationToken ct
    )
    {
        if ((await ListOffers(forms, ct)).Find(offer => offer.Form == request.Form) is not { } form)
            return Refusal.OfField("no-form", "form", "未找到该系统的栏目，请从列表中选择。");
        if (!form.Days.Contains(request.DayField))
            return Refusal.OfField("system-day", "dayField", $"请选择其中一项：{string.Join('、', form.Days)}。");
        var area = db.Caller.DivisionCode;
        var system = await db.Systems.SingleOrDefaultAsync(one => one.Area == area && one.FormName == request.Form, ct);
        if (request.Since != system?.Since && request.Since < db.Today.AddYears(-1))
            return Refusal.OfField("system-since", "since", "起录日期最早为去年的今天，请核对。");
        var person = string.IsNullOrEmpty(request.PersonId)
            ? null
            : (await officers.ListColleagues(area, ct)).FirstOrDefault(one => one.PersonId == request.PersonId);
        if (person is null && !string.IsNullOrEmpty(request.PersonId))
            return Refusal.OfField("system-person", "personId", "请从在岗人员中选择。");
        if (system is null)
            db.Add(
                system = new OutsideSystem
                {
                    Id = NewId.Make(),
                    Area = area,
                    FormName = request.Form,
                    DayField = request.DayField,
                }
            );
        (system.DayField, system.WorkingDays, system.Since) = (request.DayField, request.WorkingDays, request.Since);
        (system.PersonId, system.PersonName, system.TakesFile, system.Stopped) = (person?.PersonId, person?.Name, request.TakesFile, request.Stopped);
        var title = request.Stopped ? $"停用“{request.Form}”" : $"设定“{request.Form}”：{request.DayField}后{request.WorkingDays}个工作日内录入";
        await db.Commit(new AuditRecord("outside-system.set", "outside-system", system.Id, title).AddEvidence("config", request), ct);
        live.Raise(OutsideEntry.StateMachine.Topic);
        return null;
    }

    private static async Task<List<Offer>> ListOffers(UpwardForms forms, CancellationToken ct) =>
        [
            .. (await forms.ListAll(ct))
                .Select(form => new Offer(form.Name, [.. forms.FindReportable(form.Subject)?.Days ?? []]))
                .Where(offer => offer.Days.Count > 0),
        ];
}
