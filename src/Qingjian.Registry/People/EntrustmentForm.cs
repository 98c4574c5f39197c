using Qingjian.Registry.Contract;

namespace Qingjian.Registry.People;

/// <summary>Reads the entrustment from the form of an organisation (处罚法 arts 20, 21).</summary>
internal static class EntrustmentForm
{
    /// <summary>Returns null for an organisation that is not entrusted, and adds what the entrustment lacks to the faults.</summary>
    /// <param name="parent">The organisation above, which is the one that entrusts.</param>
    public static Entrustment? Read(OrganisationActions.Form form, Organisation? parent, List<Refusal> faults)
    {
        if (!form.Entrusted)
            return null;
        if (form.Kind is OrganisationKind.Bureau or OrganisationKind.Branch)
            faults.Add("entrusted", "生态环境局和分局是行政机关及其派出机构，无需登记委托。");
        if (parent is not { Kind: OrganisationKind.Bureau or OrganisationKind.Branch, Closed: false })
            faults.Add("parentId", "请将上级机构选为作出委托的生态环境局或分局。受委托组织不得再委托（行政处罚法第二十条）。");
        if (!form.Qualified)
            faults.Add("qualified", "只能委托符合行政处罚法第二十一条条件的组织。请核实后确认。");
        if (string.IsNullOrEmpty(form.EntrustmentNumber))
            faults.Add("entrustmentNumber", "委托须有书面的委托书（行政处罚法第二十条）。请填写文号。");
        if (string.IsNullOrEmpty(form.EntrustedMatters))
            faults.Add("entrustedMatters", "委托书须载明具体事项（行政处罚法第二十条）。请按委托书填写。");
        if (form is { EntrustedFrom: { } from, EntrustedUntil: { } until } && from <= until)
            return new(form.EntrustmentNumber ?? "", form.EntrustedMatters ?? "", form.EntrustedPower, from, until);
        faults.Add("entrustedUntil", "委托书须载明期限（行政处罚法第二十条）。请填写起止日期，截止日不得早于起始日。");
        return null;
    }
}
