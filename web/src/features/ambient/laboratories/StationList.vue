<script setup lang="ts">
import { ref } from 'vue'
import { get } from '@/api/client'
import PageTitle from '@/frame/PageTitle.vue'
import { useSession } from '@/frame/session'
import ListLead from '@/ui/list/ListLead.vue'
import RequestForm from '@/ui/RequestForm.vue'
import LoadState from '@/ui/LoadState.vue'
import EmptyState from '@/ui/EmptyState.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import CapabilityBars from './CapabilityBars.vue'
import { byName, useOpening } from './choices'

const [session, openCreated, isFormOpen] = [useSession(), useOpening('/laboratories'), ref(false)]
const load = useLoad(() => get('/api/laboratories'))
const organisations = useLoad(() => get('/api/laboratories/organisations'), false)
useLive('laboratories', () => void load.reload())

async function openForm() {
  await organisations.reload()
  isFormOpen.value = true
}
</script>

<template>
  <div class="in-column">
    <header class="card in-row">
      <PageTitle />
      <p class="hint">各站的能力是否达到本级的要求：面积、人员、检定有效的仪器和资质认定项目。</p>
      <template v-if="session.may('manageMonitors')">
        <el-button type="primary" @click="openForm">登记监测站</el-button>
        <el-button @click="$router.push('/laboratories/import')">导入认定项目</el-button>
      </template>
    </header>
    <LoadState :load="load">
      <template #default="{ data }">
        <EmptyState v-if="!data.length" kind="empty" title="尚未登记监测站" detail="由监控工程师将设有实验室的机构登记为监测站，再导入其资质认定项目。" />
        <ListLead v-else class="bare" :says="`${data.length} 个监测站中，${
          data.filter(one => one.checks.some(check => (check.has ?? 0) < check.needs)).length} 个尚有能力未达标或未填报。点击站名查看缺项。`" />
        <section v-for="station in data" :key="station.id" class="card">
          <h2 class="gap-below"><RouterLink :to="`/laboratories/${station.id}`">{{ plainText(station.name) }}</RouterLink></h2>
          <CapabilityBars :checks="station.checks" />
        </section>
      </template>
    </LoadState>
    <RequestForm v-model:open="isFormOpen" path="/api/laboratories" title="登记监测站" verb="登记" :overrides="{ organisationId: byName(organisations.data.value) }"
      @done="openCreated" />
  </div>
</template>

<style scoped>
header p { flex: 1 1 240px; }
</style>
