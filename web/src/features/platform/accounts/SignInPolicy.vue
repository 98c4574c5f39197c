<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import { call, get } from '@/api/client'
import { words } from '@/api/words'
import PageTitle from '@/frame/PageTitle.vue'
import { roleWords } from '@/frame/roles'
import { useSession } from '@/frame/session'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import { perform, confirmAction } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { dayText } from '@/ui/format'
import { policyGroups, type Policy } from './policyGroups'

const session = useSession()
const router = useRouter()
const load = useLoad(() => get('/api/sign-in-policy'))
const model = ref<Policy>()
const resetForm = () => { model.value = load.data.value && { ...load.data.value.policy } }
watch(load.data, resetForm, { immediate: true })

const checks = computed(() => load.data.value?.checks ?? [])
const unmetChecks = computed(() => checks.value.filter(check => !check.met))
const findUnmet = (key: string) => unmetChecks.value.find(check => check.field === key)
const hasChanges = computed(() => JSON.stringify(model.value) !== JSON.stringify(load.data.value?.policy))

const save = (policy: Policy) => perform(async () => {
  await call('PUT', '/api/sign-in-policy', { policy, version: load.data.value!.version })
  await session.refresh()
  if (session.session?.factorDue) await router.push({ path: '/factor', query: { then: '/sign-in-policy' } })
  else await load.reload()
}, '登录策略已生效')

async function applyLevelThree() {
  const text = '不达标的各项将按等级保护三级的要求调整并立即生效，更严格的设置保持不变。须使用但尚未设置动态码的人员（包括您），下一步操作前须先用手机设置；请先通知相关人员，并核对办公网。'
  if (await confirmAction(text, '设为三级')) await save(load.data.value!.levelThree)
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <div v-if="model" class="policy">
        <form class="card" @submit.prevent="save(model)">
          <header class="in-row-wide">
            <PageTitle />
            <span class="hint grow">{{ hasChanges ? '有未保存的修改' : '对整个系统有效，每次修改均记入审计' }}</span>
            <el-button v-if="hasChanges" @click="resetForm">还原</el-button>
            <el-button type="primary" native-type="submit" :disabled="!hasChanges">保存</el-button>
          </header>
          <section v-for="group in policyGroups" :key="group.name">
            <h2>{{ group.name }}</h2>
            <div v-for="one in group.settings" :key="one.key" class="setting">
              <label :for="`policy-${one.key}`">{{ one.label }}</label>
              <span class="control">
                <template v-if="one.kind === 'number'">
                  <el-input-number :id="`policy-${one.key}`" v-model="model[one.key]" :controls="false" :min="0" :precision="0"
                    :value-on-clear="data.policy[one.key]" />{{ one.unit }}
                </template>
                <el-switch v-else-if="one.kind === 'flag'" :id="`policy-${one.key}`" v-model="model[one.key]" />
                <el-input v-else-if="one.key === 'officeNetworks'" :id="`policy-${one.key}`" v-model="model.officeNetworks" placeholder="留空则为所有内网地址" />
                <el-select v-else-if="one.key === 'factorRoles'" :id="`policy-${one.key}`" v-model="model.factorRoles" multiple placeholder="无">
                  <el-option v-for="(word, role) in roleWords" :key="role" :value="role" :label="word" />
                </el-select>
                <el-select v-else :id="`policy-${one.key}`" v-model="model[one.key]">
                  <el-option v-for="({ word }, key) in (one.key === 'profile' ? words.PasswordProfile : words.CodeHash) as Record<string, { word: string }>"
                    :key="key" :value="key" :label="word" />
                </el-select>
              </span>
              <span class="hint">
                <StateTag v-if="findUnmet(one.key)" word="低于三级" tone="near" />
                {{ one.key === 'officeNetworks' ? `地址或网段，用逗号分隔；您当前的地址为 ${data.address}` : one.hint }}
              </span>
            </div>
          </section>
        </form>
        <aside class="card">
          <h2>对照等级保护三级</h2>
          <p><b class="figure">{{ checks.length - unmetChecks.length }}</b> / {{ checks.length }} 项达到</p>
          <el-progress :percentage="Math.round(100 - 100 * unmetChecks.length / checks.length)" :show-text="false" :stroke-width="8" aria-label="达到的比例" />
          <p v-if="data.levelThreeOn && unmetChecks.some(check => check.field)">{{ dayText(data.levelThreeOn) }} 起，不达标的各项自动设为三级。</p>
          <el-button v-if="unmetChecks.some(check => check.field)" type="primary" plain @click="applyLevelThree">一键设为三级</el-button>
          <ul class="unmarked small-text">
            <li v-for="check in unmetChecks" :key="check.word">
              <b>{{ check.word }}</b> <StateTag v-if="!check.field" word="须另行处理" tone="paused" />
              <p class="hint">现为 {{ check.now }}，应为 {{ check.wanted }}</p>
            </li>
          </ul>
          <p class="hint">此处仅核对与登录有关的部分，不能代替测评。</p>
        </aside>
      </div>
    </template>
  </LoadState>
</template>

<style scoped>
.policy { display: flex; flex-wrap: wrap; align-items: flex-start; gap: var(--gap-4); }
form { flex: 5 1 560px; min-width: 0; }
section { margin-top: var(--gap-3); padding-top: var(--gap-3); border-top: 1px solid var(--line); }
.setting { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-1) var(--gap-3); padding: 3px 0; }
label { width: 160px; color: var(--ink-2); }
.control { display: flex; align-items: center; gap: var(--gap-2); width: 240px; } .control .el-input-number { width: 96px; }
.setting .hint { flex: 1 1 200px; }
aside { display: flex; flex: 1 1 260px; flex-direction: column; gap: var(--gap-2); }
.figure { font-size: var(--text-figure); }
li { padding: 5px 0; border-bottom: 1px solid var(--line); }
</style>
