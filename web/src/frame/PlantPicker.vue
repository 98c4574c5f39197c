<script setup lang="ts">
import { computed } from 'vue'
import { useRouter } from 'vue-router'
import { perform } from '@/ui/feedback'
import { useDivisions } from './divisions'
import { useSession } from './session'
import { useTabs } from './tabs'

/** Whoever works for several enterprises says here which one the pages are about; lists, inbox and forms follow. */
const ALL = 'all'
const session = useSession()
const tabs = useTabs()
const divisions = useDivisions()
const router = useRouter()

const chosen = computed({
  get: () => (session.together ? ALL : session.post?.id ?? ''),
  set: now => {
    void perform(async () => {
      await session.switchPost(now === ALL ? session.plants[0]!.id : now, now === ALL)
      tabs.closeAll()
      await divisions.load()
      await router.push({ path: '/', query: { post: now } })
    })
  },
})
</script>

<template>
  <el-select v-if="session.plants.length > 1 && session.post?.enterpriseId" v-model="chosen" class="plants" aria-label="企业" filterable>
    <el-option :value="ALL" :label="`全部 ${session.plants.length} 家企业`" />
    <el-option v-for="one in session.plants" :key="one.id" :value="one.id" :label="one.enterprise ?? one.organisation" />
  </el-select>
</template>

<style scoped>
.plants { flex: 0 1 300px; min-width: 110px; }
</style>
