<script setup lang="ts">
import { get } from '@/api/client'
import KeeperButton from './KeeperButton.vue'
import { among, amongPeople, roll } from './people'

/** Records a qualification for the given person, or lets the user choose a person. */
const props = defineProps<{ person?: string }>()
const fieldOverrides = async () => ({ personId: props.person ? null : amongPeople(await roll()), deviceKind: among(await get('/api/equipment-kinds')) })
</script>

<template>
  <KeeperButton path="/api/qualifications" word="登记资格" next="派发任务时据此核对。" :overrides="fieldOverrides" :extra-body="person ? { personId: person } : undefined"
    :look="person ? undefined : 'primary'" />
</template>
