<script setup lang="ts">
import { computed, ref } from 'vue'
import { asProblem } from '@/api/problem'
import { plainText } from '@/ui/format'
import { groupsOf, routineOf, type Signing } from './useSigning'

/** 一次签批: shows the ticked items and their consequences, asks for one password for all of them, and afterwards lists the items that were not signed. */
const props = defineProps<{ signing: Signing }>()
const [opinion, secret, fault] = [ref('同意'), ref(''), ref('')]
const kinds = computed(() => groupsOf(props.signing.ticked, row => routineOf(row)!.paper).map(rows => ({ ...routineOf(rows[0]!)!, count: rows.length })))
const opinionPapers = computed(() => kinds.value.filter(kind => kind.takesOpinion).map(kind => kind.paper).join('、'))

async function sign() {
  fault.value = opinionPapers.value && !opinion.value.trim() ? '请填写意见。' : secret.value ? '' : '请输入您的登录密码或动态码。'
  if (fault.value) return
  try { await props.signing.signTicked(secret.value, opinion.value.trim()) }
  catch (thrown) { fault.value = asProblem(thrown).title }
  secret.value = ''
}
</script>

<template>
  <section class="together" :class="{ ready: kinds.length }" aria-label="一次签批">
    <header>
      <h2>一次签批</h2>
      <span class="hint" role="status">{{ kinds.length ? `已选 ${signing.ticked.length} 件` : '勾选已审阅的例行事项，输入一次密码即可' }}</span>
      <button v-if="kinds.length" type="button" class="as-link" :disabled="signing.running" @click="signing.tick(signing.ticked, false)">清空</button>
    </header>
    <ul v-if="kinds.length">
      <li v-for="kind in kinds" :key="kind.paper"><b>{{ kind.paper }}</b><span>{{ kind.count }} 件</span><small>{{ kind.follows }}</small></li>
    </ul>
    <ul v-if="signing.leftOut.length" class="left-out" role="alert">
      <li v-for="one in signing.leftOut" :key="one.id"><b>未办理：{{ plainText(one.title) }}</b><small>{{ one.why }}</small></li>
    </ul>
    <form v-if="kinds.length" @submit.prevent="sign">
      <label v-if="opinionPapers" :title="`记入${opinionPapers}`"><span>意见</span><el-input v-model="opinion" maxlength="500" /></label>
      <label><span>密码</span><el-input v-model="secret" type="password" autocomplete="off" placeholder="登录密码或动态码" /></label>
      <p v-if="fault" class="fault" role="alert">{{ fault }}</p>
      <el-button type="primary" native-type="submit" :loading="signing.running">批准并签名（{{ signing.ticked.length }} 件）</el-button>
      <small>每件分别署名并记录；审阅后又有改动的事项不予签出</small>
    </form>
  </section>
</template>

<style scoped>
.together { flex: none; overflow: hidden; background: var(--surface); border: 1px solid var(--line); border-radius: var(--radius); }
.ready { position: sticky; top: 0; z-index: 1; border-color: var(--accent); }
header { display: flex; align-items: baseline; padding: 10px 14px; white-space: nowrap; }
h2 { margin-right: var(--gap-2); font-size: 15px; } header button { margin-left: auto; font-size: 13px; }
ul { margin: 0; padding: 4px 14px; border-top: 1px solid var(--line); list-style: none; }
li { display: grid; grid-template-columns: minmax(0, 1fr) auto; padding: 4px 0; font-size: 13px; } li small { grid-column: 1 / -1; }
small { color: var(--ink-2); font-size: 12px; }
.left-out { background: #fdf6e3; } .left-out small { color: var(--near-text); }
form { display: grid; gap: var(--gap-2); padding: 12px 14px; border-top: 1px solid var(--line); background: var(--page); }
label { display: grid; grid-template-columns: 44px minmax(0, 1fr); align-items: center; font-size: 13px; }
.fault { color: var(--overdue-text); font-size: 13px; }
@media (max-width: 1100px) {
  .ready { position: fixed; top: auto; right: 8px; bottom: 8px; z-index: 10; width: 340px; max-width: 94vw; }
  .ready ul { display: none; }
}
</style>
