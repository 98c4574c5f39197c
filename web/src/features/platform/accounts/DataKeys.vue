<script setup lang="ts">
import { computed, ref } from 'vue'
import { call, get } from '@/api/client'
import { words } from '@/api/words'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import { perform, confirmAction } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { plainText, shortText } from '@/ui/format'
import { optionsOf } from '@/ui/tone'
import { useAgain } from '../health/again'

type Suite = keyof typeof words.CipherSuite
interface Progress { total: number, done: number, unreadable: number, finished: boolean }

const load = useLoad(() => get('/api/data-keys'))
useAgain(5, load.reload)
const newestKey = computed(() => load.data.value?.keys[0])
const chosenSuite = ref<Suite>()
const suite = computed({ get: () => chosenSuite.value ?? newestKey.value?.suite ?? 'aes', set: (one: Suite) => { chosenSuite.value = one } })

const overallCount = computed(() => (load.data.value?.parts ?? []).reduce<Progress>((sum, part) => ({
  total: sum.total + part.total, done: sum.done + part.done, unreadable: sum.unreadable + part.unreadable, finished: sum.finished && part.finished,
}), { total: 0, done: 0, unreadable: 0, finished: true }))
const percentDone = (count: Progress) => count.finished ? 100 : Math.min(99, Math.floor(100 * count.done / Math.max(1, count.total)))
const describeProgress = (count: Progress) => count.finished ? (count.done ? `已换 ${count.done} 项` : '无须更换') : count.total ? `${count.done} / ${count.total} 项`
  : '等待清点'

async function rotateKey() {
  const [after, word] = [newestKey.value!.number, words.CipherSuite[suite.value].word]
  if (!await confirmAction(`生成第 ${after + 1} 把数据密钥（${word}）。已有的数据在后台逐项重新加密，系统照常使用。`, '更换密钥')) return
  await perform(() => call('POST', '/api/data-keys', { after, suite: suite.value }), '已换用新密钥')
  await load.reload()
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <div class="keys">
        <section class="card">
          <h1>
            数据加密
            <StateTag v-if="!overallCount.finished" word="正在换钥" tone="blue" />
            <StateTag v-else-if="overallCount.unreadable" word="有数据无法打开" tone="bad" />
            <StateTag v-else word="已全部加密" tone="good" />
          </h1>
          <p><b class="figure">{{ percentDone(overallCount) }}%</b> 已使用第 {{ newestKey?.number }} 把密钥加密</p>
          <p v-if="overallCount.unreadable" class="fault" role="status">
            {{ overallCount.unreadable }} 项无法打开，原样保留。请系统管理员从备份找回密钥文件后再次更换，并请审计管理员进行全面核验。
          </p>
          <div v-for="part in data.parts" :key="part.title" class="part">
            <span>{{ part.title }}</span>
            <el-progress :percentage="percentDone(part)" :show-text="false" :stroke-width="8"
              :status="part.unreadable ? 'exception' : part.finished ? 'success' : ''"
              :aria-label="part.title" />
            <span class="hint">{{ describeProgress(part) }}<span v-if="part.unreadable" class="fault">，{{ part.unreadable }} 项无法打开</span></span>
          </div>
          <p class="hint">照片、录音录像和上传的文件，原始报文，姓名和单位联系电话不在加密范围内，须依靠服务器的磁盘加密保护。</p>
        </section>
        <aside class="card">
          <h2>密钥</h2>
          <el-radio-group v-model="suite" aria-label="新密钥的算法" :options="optionsOf(words.CipherSuite)" />
          <el-button type="primary" @click="rotateKey">更换密钥</el-button>
          <ul class="unmarked">
            <li v-for="(key, at) in data.keys" :key="key.number">
              <b>第 {{ key.number }} 把</b>
              <StateTag v-if="!key.opens" word="无法打开" tone="bad" />
              <StateTag v-else-if="at === 0" word="在用" tone="good" />
              <StateTag v-else word="只用于读取" tone="paused" />
              <p class="hint">{{ words.CipherSuite[key.suite].word }} · {{ shortText(key.madeAt) }} · {{ plainText(key.madeBy) }}</p>
            </li>
          </ul>
          <p class="hint">旧密钥长期保留。密钥本身不向任何人显示。</p>
        </aside>
      </div>
    </template>
  </LoadState>
</template>

<style scoped>
.keys { display: flex; flex-wrap: wrap; align-items: flex-start; gap: var(--gap-4); }
section, aside { display: flex; flex-direction: column; gap: var(--gap-2); }
section { flex: 5 1 560px; min-width: 0; } aside { flex: 1 1 280px; }
h1 { display: flex; align-items: center; gap: var(--gap-2); }
.figure { margin-right: var(--gap-1); font-size: var(--text-figure); }
.part { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-1) var(--gap-3); padding: 3px 0; }
.part > span { width: 180px; } .part .el-progress { flex: 1 1 120px; }
li { padding: 5px 0; border-bottom: 1px solid var(--line); } li b { margin-right: var(--gap-2); }
</style>
