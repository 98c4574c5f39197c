<script setup lang="ts">
// While the database of a cluster cannot commit, no alarm reaches an inbox and nobody can sign in. So every page says it, the sign-in page too.
import { onMounted, onUnmounted, ref } from 'vue'

const stopped = ref(false)
const timer = setInterval(look, 15_000)

async function look() {
  try {
    const { checks } = (await (await fetch('/health/standby', { cache: 'no-store' })).json()) as { checks: { standby?: string } }
    stopped.value = checks.standby === 'unhealthy'
    // A server that works alone has no standby to lose.
    if (!checks.standby) clearInterval(timer)
  } catch {
    // The pages say themselves when the program does not answer.
  }
}

onMounted(look)
onUnmounted(() => clearInterval(timer))
</script>

<template>
  <p v-if="stopped" class="database-banner" role="alert">
    <b>数据库没有同步备库或者连不上主库，暂时不能登录、保存和接收数据。</b>
    一分钟后仍是这样，请立即通知系统管理员恢复数据库服务器。
  </p>
</template>

<style scoped>
.database-banner {
  position: fixed; right: 0; bottom: 0; left: 0; z-index: 3000; margin: 0; padding: var(--gap-3);
  background: var(--overdue-text); color: #fff; text-align: center;
}
</style>
