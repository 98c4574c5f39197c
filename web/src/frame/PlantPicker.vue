<script setup lang="ts">
import { computed } from 'vue'
import { useRouter } from 'vue-router'
import { perform } from '@/ui/feedback'
import { useDivisions } from './divisions'
import { useSession } from './session'
import { useTabs } from './tabs'

/** Lets a user who works for several enterprises choose which enterprise the pages show; lists, inbox and forms follow the choice. */
const ALL = 'all'
const session = useSession()
const tabs = useTabs()
const divisions = useDivisions()
const router = useRouter()

const chosenPost = computed({
  get: () => (session.together ? ALL : session.post?.id ?? ''),
  set: postId => {
    void perform(async () => {
      await session.switchPost(postId === ALL ? session.plants[0]!.id : postId, postId === ALL)
      tabs.closeAll()
      await divisions.load()
      await router.push({ path: '/', query: { post: postId } })
    })
  },
})
</script>

<template>
  <el-select v-if="session.plants.length > 1 && session.post?.enterpriseId" v-model="chosenPost" class="plants" aria-label="企业" filterable>
    <el-option :value="ALL" :label="`全部 ${session.plants.length} 家企业`" />
    <el-option v-for="one in session.plants" :key="one.id" :value="one.id" :label="one.enterprise ?? one.organisation" />
  </el-select>
</template>

<style scoped>
.plants { flex: 0 1 300px; min-width: 110px; }
</style>
