<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { useSession } from '@/frame/session'
import { usePage } from '@/frame/usePage'
import FormDrawer from '@/ui/FormDrawer.vue'
import LoadState from '@/ui/LoadState.vue'
import { perform } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import EnterpriseEdit from './EnterpriseEdit.vue'
import MonitorEdit from './MonitorEdit.vue'
import OutletEdit from './OutletEdit.vue'
import type { Source, SourceRow } from './source'

/** Registers a logger that has already sent data. Its plant and outlet are chosen or created here, then its quarantined packets are replayed. */
type ReplayResult = Schemas['AfterRegisteringCameIn']

const session = useSession()
const page = usePage()
const mn = String(page.route.query.mn ?? '')
// The enrolment request, set when the logger has no MN yet and is waiting to receive this MN.
const enrolment = String(page.route.query.enrolment ?? '')
const systemType = String(page.route.query.st ?? '')
const unknownLogger = useLoad(async () => (await get('/api/quarantine/strangers')).find(one => one.mn === mn) ?? null)

const foundSources = shallowRef<SourceRow[]>([])
const source = shallowRef<Source>()
const openedForm = ref<'enterprise' | 'outlet'>()
const registeredId = ref('')
const replayResult = shallowRef<ReplayResult>()
const mayCreate = computed(() => session.may('editSources'))

async function search(text: string) {
  const rows = await perform(() => get('/api/sources', { q: text, size: 20 }))
  foundSources.value = [...rows?.items ?? []]
}
void search('')

async function selectSource(id: string) {
  source.value = id ? await perform(() => get(`/api/sources/${id}`)) : undefined
  openedForm.value = undefined
}

async function replayPackets(id: string) {
  registeredId.value = id
  replayResult.value = await perform(() => call('POST', `/api/quarantine/registered/${id}`))
}
</script>

<template>
  <div class="connect">
    <h1 class="gap-below">登记数采仪</h1>
    <section v-if="registeredId" class="done" role="status">
      <h2 class="gap-below">已登记 <span class="code">{{ mn }}</span></h2>
      <p v-if="enrolment"><router-link :to="`/logger-enrolments/${encodeURIComponent(enrolment)}`">下一步：回到入网申请，同意并下发 MN ›</router-link></p>
      <template v-else-if="replayResult">
        <p>{{ replayResult.released ? `隔离区中该设备的 ${replayResult.released} 条报文已重放入库。` : '隔离区中无该设备可入库的报文。' }}</p>
        <p v-for="held in replayResult.stillHeld" :key="held.reason" class="fault">仍有 {{ held.packets }} 条留在隔离区：{{ held.text }}。{{ held.cure }}。</p>
        <p v-if="replayResult.dropped" class="fault">登记之前另有 {{ replayResult.dropped }} 条超出保留数量，未保留；缺少的小时、分钟数据由自动补数向数采仪调取。</p>
      </template>
      <p class="ways">
        <router-link :to="`/links/${registeredId}`">查看链路</router-link>
        <router-link :to="`/readings?monitor=${registeredId}`">查看监测数据</router-link>
        <router-link to="/quarantine">回隔离区</router-link>
      </p>
    </section>
    <LoadState v-else :load="unknownLogger">
      <template #default="{ data }">
        <p v-if="data" class="hint">来自 {{ data.peer }}，{{ data.edition }}，隔离区中有 {{ data.packets }} 条报文。{{ data.needs }}</p>
        <p v-else-if="mn && !enrolment" class="hint">隔离区中没有 <span class="code">{{ mn }}</span> 的报文，可能已由他人登记。</p>
        <div class="owner">
          <label for="owner">所属企业</label>
          <el-select id="owner" :model-value="source?.id" filterable remote clearable :remote-method="search" placeholder="输入名称、拼音首字母或信用代码"
            @change="selectSource">
            <el-option v-if="source && !foundSources.some(one => one.id === source!.id)" :value="source.id" :label="plainText(source.name)" />
            <el-option v-for="one in foundSources" :key="one.id" :value="one.id" :label="plainText(one.name)" />
          </el-select>
          <el-button v-if="mayCreate" @click="openedForm = 'enterprise'">新增企业</el-button>
        </div>
        <MonitorEdit v-if="source" :key="source.id" :source="source" :heard="data ?? { mn, password: null, systemType }" @saved="replayPackets"
          @cancel="page.close">
          <template #outlet><button v-if="mayCreate" type="button" class="as-link" @click="openedForm = 'outlet'">新增排放口</button></template>
        </MonitorEdit>
        <p v-else class="hint">选定企业后，填写设备及其对应的排放口。</p>
      </template>
    </LoadState>
    <FormDrawer v-slot="{ close }" :model-value="openedForm !== undefined" :title="openedForm === 'outlet' ? '新增排放口' : '新增企业'" :width="760"
      @update:model-value="openedForm = undefined">
      <EnterpriseEdit v-if="openedForm === 'enterprise'" @saved="selectSource" @cancel="close" />
      <OutletEdit v-else-if="openedForm === 'outlet' && source" :enterprise="source.id" @saved="selectSource(source.id)" @cancel="close" />
    </FormDrawer>
  </div>
</template>

<style scoped>
.connect { max-width: 760px; }
.owner { display: grid; grid-template-columns: 1fr auto; gap: 4px var(--gap-2); margin: var(--gap-3) 0 var(--gap-4); }
.owner label { grid-column: 1 / -1; font-weight: 600; font-size: 13px; }
.done { padding: var(--gap-3); background: var(--surface); border: 1px solid var(--line); border-radius: var(--radius); }
.done p { margin: 0 0 var(--gap-2); }
.ways { display: flex; gap: var(--gap-4); }
</style>
