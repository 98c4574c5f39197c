namespace Qingjian.Staff.Equipment;

/// <summary>借出, to a colleague of the keeper's city.</summary>
internal sealed class LendDevice(Colleagues colleagues) : EntityAction<Device, LendDevice.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("借用人")] string BorrowerId,
        [FormField("应还日期", DaysAhead = 3653, Code = "loan-until")] DateOnly Until,
        [FormField("用途", Optional = true, Example = "例如：砖瓦行业专项检查")] string? Purpose = null
    ) : IRequest;

    public override Refusal? StateRefusal(Device entity) =>
        entity.BorrowerName is { } name ? Refusal.Of("equipment-lent", $"已经借给{name}，请先办理归还。") : null;

    public override Task<Refusal?> Guard(Device entity, UnitOfWork work) =>
        Task.FromResult(entity.CheckCalibratedOn(work.Today) is { } why ? Refusal.Of("equipment-uncalibrated", $"{why}，请登记检定后再借出。") : null);

    public override async Task<Refusal?> Execute(Device entity, Request request, UnitOfWork work)
    {
        if (!(await colleagues.FindChosen(request.BorrowerId, "borrowerId", work.Cancellation)).Try(out var person, out var why))
            return why;
        (entity.BorrowerId, entity.BorrowerName, entity.BorrowerDivision) = (person.PersonId, person.Name, person.Organisation.Division);
        (entity.DueAt, entity.Guests) = (BeijingTime.EndOf(request.Until), NameList.Of([person.PersonId]));
        work.AddHistory($"借给{person.Name}，{BeijingTime.InChinese(request.Until)}应还").WithReason(request.Purpose);
        return null;
    }
}
