using Qingjian.Platform.Messaging.Messages;

namespace Qingjian.Matters.Help.Requests;

/// <summary>答复 in writing.</summary>
internal sealed class AnswerHelp : EntityAction<HelpRequest, AnswerHelp.Request>
{
    internal sealed record Request(long Version, [FormField<HelpRequest>("答复", Hint = "企业可查看全文；如涉及法规，请填写条款")] string Advice) : IRequest;

    public override Task<Refusal?> Execute(HelpRequest entity, Request request, UnitOfWork work)
    {
        entity.Advice = request.Advice.Trim();
        work.Publish(
            new OutsideNotice("help.answered", "", "", entity.Division, entity.EnterpriseId, ["enterprise"])
            {
                Path = $"/help-requests/{entity.Id}",
                InPerson = true,
            }
        );
        return Task.FromResult<Refusal?>(null);
    }
}
