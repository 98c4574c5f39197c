using Qingjian.Platform.Corrections;
using Qingjian.Registry.Credit;
using Qingjian.Registry.Listings;
using Qingjian.Registry.People.SignIn;
using Qingjian.Registry.ThirdParties;
using Qingjian.Registry.Webhooks;
using Listing = Qingjian.Registry.Listings.Listing;

namespace Qingjian.Registry;

/// <summary>How a slip in each kind of thing of this room is put right.</summary>
internal static class RegistryCorrections
{
    public static void Add(IServiceCollection services)
    {
        services.Corrects<ApiKey>(it =>
            it.By(Duty.ManagePeople)
                .Field(x => x.Contact)
                .CorrectedBy("limit", "renew")
                .NotCorrected("权限和数据范围只能通过签发新的密钥改变。")
                .WithdrawnBy("revoke")
        );
        services.Corrects<ThirdParty>(it =>
            it.CorrectedBy("edit", "readmit").By(Duty.EditSources).Withdraws().KeptWhen(x => x.BarredOn is not null, "列入过禁入的机构不能撤回。")
        );
        services.Corrects<CreditRating>(it =>
            it.CorrectedBy("object", "untell", "withdraw-objection", "review")
                .NotCorrected("扣分取自处罚和督办记录，请先更正那些记录。")
                .NotWithdrawn("评价已经告知企业，有误的通过异议和复核改正。")
        );
        services.Corrects<Webhook>(it => it.CorrectedBy("change").WithdrawnBy("end"));
        services.Corrects<Listing>(it =>
            it.By(Duty.EditSources, Duty.DispatchTasks)
                .Field(x => x.Reason)
                .Later(x => x.From)
                .While(x => x.Year is null)
                .Later(x => x.Until)
                .While(x => x.Year is null)
                .Then(slip => Task.FromResult(CorrectListing.Days(slip)))
                .NotCorrected("企业或名单选错的，请不予列入或者移出，再重新提出。")
                .WithdrawnBy("refuse", "remove")
        );
    }
}
