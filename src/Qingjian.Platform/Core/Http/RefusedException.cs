namespace Qingjian.Platform.Core.Http;

/// <summary>Refuses a request from code that cannot return a refusal. The pending change is not committed.</summary>
internal sealed class RefusedException(Refusal why) : Exception(why.Message)
{
    public Refusal Refusal => why;
}
