<script setup lang="ts">
import { ref } from 'vue'
import { get } from '@/api/client'
import { words } from '@/api/words'
import PageTitle from '@/frame/PageTitle.vue'
import { useSession } from '@/frame/session'
import LoadState from '@/ui/LoadState.vue'
import EmptyState from '@/ui/EmptyState.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import RelayFigures from './RelayFigures.vue'
import RelayForm from './RelayForm.vue'

const session = useSession()
const load = useLoad(() => get('/api/relays'))
useLive('relays', () => void load.reload(), 2000)
const isFormOpen = ref(false)
</script>

<template>
  <div class="in-column">
    <header>
      <PageTitle />
      <el-button v-if="session.may('manageMonitors') && load.data.value?.networks.length" type="primary" @click="isFormOpen = true">新增上级平台</el-button>
    </header>
    <LoadState :load="load">
      <template #default="{ data }">
        <EmptyState v-if="!data.platforms.length" class="card" kind="empty" title="尚未向上级平台转发"
          :detail="data.networks.length
            ? '数采仪的报文可原样转发给省、部等多个平台，各平台分别排队，线路恢复后自动续传。由监控工程师新增。'
            : '报文带有数采仪的密码，仅发往运维人员允许的网段。请运维人员设置允许转发的网段后重启，再由监控工程师新增平台。'" />
        <section v-for="{ relay, figures } in data.platforms" :key="relay.id" class="card">
          <h2>
            <RouterLink :to="`/relays/${relay.id}`">{{ plainText(relay.name) }}</RouterLink>
            <StateTag v-bind="words.RelayState[relay.state]" /><span class="code">{{ relay.address }}:{{ relay.port }}</span>
          </h2>
          <RelayFigures v-if="relay.state !== 'ended'" :figures="figures" :running="relay.state === 'running'" />
        </section>
      </template>
    </LoadState>
    <RelayForm v-model:open="isFormOpen" @done="load.reload()" />
  </div>
</template>

<style scoped>
header { display: flex; align-items: center; justify-content: space-between; }
h2 { display: flex; align-items: center; gap: var(--gap-3); }
</style>
