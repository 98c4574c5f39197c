using Npgsql;
using Qingjian.Platform.Core.Storage;
using Qingjian.Tests.Fixtures;
using Shouldly;
using Xunit;

namespace Qingjian.Tests.Platform.Storage;

public sealed class PostgresLockTests : IAsyncLifetime
{
    private const long Key = -42; // as hashtext may give
    private readonly NpgsqlDataSource source = NpgsqlDataSource.Create(PostgresServer.NewDatabase());
    private NpgsqlConnection first = null!,
        second = null!;

    public async ValueTask InitializeAsync() => (first, second) = (await source.OpenConnectionAsync(), await source.OpenConnectionAsync());

    public async ValueTask DisposeAsync()
    {
        await first.DisposeAsync();
        await second.DisposeAsync();
        await source.DisposeAsync();
    }

    [Theory]
    [InlineData("tcp_keepalives_idle", "30")]
    [InlineData("tcp_keepalives_interval", "10")]
    [InlineData("tcp_keepalives_count", "3")]
    [InlineData("tcp_user_timeout", "60000")]
    public async Task The_server_looks_after_the_line_of_whoever_holds_a_lock(string setting, string value)
    {
        PostgresLock.TryTake(first, Key).ShouldBeTrue();
        // The server answers with what the system says of the socket.
        await using var show = new NpgsqlCommand($"SELECT setting FROM pg_settings WHERE name = '{setting}'", first);
        (await show.ExecuteScalarAsync()).ShouldBe(value);
    }

    [Fact]
    public async Task A_lock_that_is_held_is_waited_for_and_then_its_holder_is_named()
    {
        PostgresLock.TryTake(first, Key).ShouldBeTrue();
        PostgresLock.TryTake(second, Key).ShouldBeFalse();
        PostgresLock.BuildLockError(second, Key).Message.ShouldContain($"pg_terminate_backend({first.ProcessID})");
        var refused = await Should.ThrowAsync<UnfitStoreException>(() => PostgresLock.WaitUntilFree(second, [1, Key], TimeSpan.Zero, _ => { }, default));
        refused.Message.ShouldContain($"来自 127.0.0.1，会话 {first.ProcessID}");

        var said = new List<string>();
        var waiting = PostgresLock.WaitUntilFree(second, [1, Key], TimeSpan.FromMinutes(1), said.Add, default);
        await using (var unlock = new NpgsqlCommand($"SELECT pg_advisory_unlock({Key})", first))
            await unlock.ExecuteNonQueryAsync();
        await waiting;
        said.Single().ShouldContain($"会话 {first.ProcessID}");
    }
}
